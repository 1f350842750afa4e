package minos.secure;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and private keys from PEM files (RFC 7468). */
final class PemFiles {
  /** Matches {@code -----BEGIN CERTIFICATE-----MIIB...-----END CERTIFICATE-----}. */
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN (?<kind>[A-Z0-9 ]+)-----(?<base64>[^-]*)-----END \\k<kind>-----");

  private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA");

  private PemFiles() {}

  /**
   * Reads the certificates in a file.
   *
   * @throws IOException with a one-line message naming the file and problem
   */
  static List<X509Certificate> certificates(Path file) throws IOException {
    List<X509Certificate> certificates = new ArrayList<>();
    Matcher blocks = BLOCK.matcher(readFile(file));
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      while (blocks.find()) {
        if (blocks.group("kind").equals("CERTIFICATE")) {
          var bytes = new ByteArrayInputStream(decodeBase64(file, blocks.group("base64")));
          certificates.add((X509Certificate) factory.generateCertificate(bytes));
        }
      }
    } catch (CertificateException e) {
      throw new IOException(file + ": not a certificate: " + e.getMessage(), e);
    }
    if (certificates.isEmpty()) {
      throw new IOException(file + ": contains no -----BEGIN CERTIFICATE-----");
    }
    return certificates;
  }

  /**
   * Reads the PKCS#8 private key in a file.
   *
   * @throws IOException with a one-line message naming the file and problem
   */
  static PrivateKey privateKey(Path file) throws IOException {
    Matcher blocks = BLOCK.matcher(readFile(file));
    while (blocks.find()) {
      String kind = blocks.group("kind");
      if (kind.equals("PRIVATE KEY")) {
        return privateKey(file, decodeBase64(file, blocks.group("base64")));
      }
      if (kind.endsWith("PRIVATE KEY")) {
        throw new IOException(
            "%s: contains a %s, expected PKCS#8; convert it: openssl pkcs8 -topk8 -nocrypt -in %s"
                .formatted(file, kind, file));
      }
    }
    throw new IOException(file + ": contains no -----BEGIN PRIVATE KEY-----");
  }

  private static PrivateKey privateKey(Path file, byte[] pkcs8) throws IOException {
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      } catch (GeneralSecurityException e) {
        // Try the next algorithm.
      }
    }
    throw new IOException(file + ": the key is none of " + ALGORITHMS);
  }

  private static byte[] decodeBase64(Path file, String base64) throws IOException {
    try {
      return Base64.getMimeDecoder().decode(base64);
    } catch (IllegalArgumentException e) {
      throw new IOException(file + ": invalid Base64 between BEGIN and END", e);
    }
  }

  private static String readFile(Path file) throws IOException {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new IOException(file + ": cannot be read: " + e, e);
    }
  }
}
