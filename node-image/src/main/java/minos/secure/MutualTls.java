package minos.secure;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * Mutual TLS 1.2 or 1.3: both sides need a certificate from the same CA. A server certificate's CN
 * or DNS name is the server's name (such as n1), not its host name.
 */
public final class MutualTls {
  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  /** The type of a subject alternative name that is a DNS name (RFC 5280). */
  private static final int SAN_TYPE_DNS = 2;

  private static final char[] NO_PASSWORD = {};

  private final SSLContext context;

  private MutualTls(SSLContext context) {
    this.context = context;
  }

  /**
   * Reads certificates and private key from PEM files.
   *
   * @param certificate this process's certificate, followed by any intermediates
   * @param key the private key, PKCS#8
   * @param caFile the CA certificates that sign server and client certificates
   * @throws IOException with a one-line message naming the file, problem and fix
   */
  public static MutualTls load(Path certificate, Path key, Path caFile) throws IOException {
    List<X509Certificate> chain = PemFiles.certificates(certificate);
    try {
      KeyStore keyStore = emptyKeyStore();
      keyStore.setKeyEntry(
          "own", PemFiles.privateKey(key), NO_PASSWORD, chain.toArray(new Certificate[0]));
      KeyStore trustStore = emptyKeyStore();
      for (X509Certificate caCertificate : PemFiles.certificates(caFile)) {
        trustStore.setCertificateEntry("authority" + trustStore.size(), caCertificate);
      }
      var keyFactory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keyFactory.init(keyStore, NO_PASSWORD);
      var trustFactory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trustFactory.init(trustStore);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keyFactory.getKeyManagers(), trustFactory.getTrustManagers(), null);
      return new MutualTls(context);
    } catch (GeneralSecurityException e) {
      throw new IOException(certificate + " and " + key + ": " + e.getMessage(), e);
    }
  }

  private static KeyStore emptyKeyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  /**
   * Starts TLS on an outgoing connection.
   *
   * @param serverName the server name that the other side's certificate must contain; empty for any
   * @throws IOException if the other side is not trusted, or is another server
   */
  SSLSocket secureOutgoing(Socket socket, Optional<String> serverName) throws IOException {
    SSLSocket tlsSocket = wrapInTls(socket);
    tlsSocket.setUseClientMode(true);
    tlsSocket.startHandshake();
    if (serverName.isPresent() && !peerNames(tlsSocket).contains(serverName.get())) {
      throw new IOException(
          "TLS: the server's certificate names "
              + peerNames(tlsSocket)
              + ", not "
              + serverName.get());
    }
    return tlsSocket;
  }

  /**
   * Starts TLS on an incoming connection.
   *
   * @throws IOException if the other side has no certificate, or an untrusted one
   */
  SSLSocket secureIncoming(Socket socket) throws IOException {
    SSLSocket tlsSocket = wrapInTls(socket);
    tlsSocket.setUseClientMode(false);
    tlsSocket.setNeedClientAuth(true);
    tlsSocket.startHandshake();
    return tlsSocket;
  }

  private SSLSocket wrapInTls(Socket socket) throws IOException {
    String host = socket.getInetAddress().getHostAddress();
    SSLSocket tlsSocket =
        (SSLSocket)
            context
                .getSocketFactory()
                .createSocket(socket, host, socket.getPort(), /* autoClose= */ true);
    tlsSocket.setEnabledProtocols(PROTOCOLS);
    return tlsSocket;
  }

  /** The CN and DNS names in the peer's certificate. */
  static Set<String> peerNames(SSLSocket socket) throws IOException {
    Set<String> names = new HashSet<>();
    try {
      X509Certificate peerCertificate =
          (X509Certificate) socket.getSession().getPeerCertificates()[0];
      for (Rdn rdn : new LdapName(peerCertificate.getSubjectX500Principal().getName()).getRdns()) {
        if (rdn.getType().equalsIgnoreCase("CN")) {
          names.add(rdn.getValue().toString());
        }
      }
      var alternativeNames = peerCertificate.getSubjectAlternativeNames();
      if (alternativeNames != null) {
        for (List<?> typeAndName : alternativeNames) {
          if (typeAndName.get(0).equals(SAN_TYPE_DNS)) {
            names.add(typeAndName.get(1).toString());
          }
        }
      }
    } catch (SSLPeerUnverifiedException | InvalidNameException | CertificateParsingException e) {
      throw new IOException("TLS: the certificate contains no name: " + e.getMessage(), e);
    }
    return names;
  }

  /** Reads certificates and private keys from PEM files (RFC 7468). */
  static final class PemFiles {
    /** Matches {@code -----BEGIN CERTIFICATE-----MIIB...-----END CERTIFICATE-----}. */
    private static final Pattern BLOCK =
        Pattern.compile(
            "-----BEGIN (?<kind>[A-Z0-9 ]+)-----(?<base64>[^-]*)-----END \\k<kind>-----");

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
}
