package minos.secure;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * TLS 1.2 or 1.3 where both sides need a certificate of the same authority. A server's certificate
 * holds the server's name (such as n1), as common name or DNS name, not its host.
 */
public final class MutualTls {
  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};
  private static final int DNS_NAME = 2;

  private final SSLContext context;

  private MutualTls(SSLContext context) {
    this.context = context;
  }

  /**
   * Reads certificates and private key from PEM files.
   *
   * @param certificate this process's certificate, followed by any intermediate certificates
   * @param key the private key, PKCS#8
   * @param authority the CA certificates that sign server and client certificates
   * @throws IOException with one line: which file, what is wrong, what to do
   */
  public static MutualTls load(Path certificate, Path key, Path authority) throws IOException {
    List<X509Certificate> chain = PemFiles.certificates(certificate);
    try {
      KeyStore identity = emptyKeyStore();
      identity.setKeyEntry(
          "own", PemFiles.key(key), new char[0], chain.toArray(new Certificate[0]));
      KeyStore trusted = emptyKeyStore();
      for (X509Certificate caCertificate : PemFiles.certificates(authority)) {
        trusted.setCertificateEntry("authority" + trusted.size(), caCertificate);
      }
      var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(identity, new char[0]);
      var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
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
   * @param server the server name that the other side's certificate must contain; empty for any
   * @throws IOException if the other side is not trusted, or is another server
   */
  SSLSocket secureOutgoing(Socket connected, Optional<String> server) throws IOException {
    SSLSocket secure = wrapInTls(connected);
    secure.setUseClientMode(true);
    secure.startHandshake();
    if (server.isPresent() && !peerNames(secure).contains(server.get())) {
      throw new IOException(
          "TLS: the server's certificate names " + peerNames(secure) + ", not " + server.get());
    }
    return secure;
  }

  /**
   * Starts TLS on an incoming connection.
   *
   * @throws IOException if the other side has no certificate, or an untrusted one
   */
  SSLSocket secureIncoming(Socket accepted) throws IOException {
    SSLSocket secure = wrapInTls(accepted);
    secure.setUseClientMode(false);
    secure.setNeedClientAuth(true);
    secure.startHandshake();
    return secure;
  }

  private SSLSocket wrapInTls(Socket socket) throws IOException {
    String host = socket.getInetAddress().getHostAddress();
    SSLSocket secure =
        (SSLSocket) context.getSocketFactory().createSocket(socket, host, socket.getPort(), true);
    secure.setEnabledProtocols(PROTOCOLS);
    return secure;
  }

  /** The names in the certificate of the other side. */
  static Set<String> peerNames(SSLSocket socket) throws IOException {
    Set<String> names = new HashSet<>();
    try {
      X509Certificate peerCertificate =
          (X509Certificate) socket.getSession().getPeerCertificates()[0];
      for (Rdn part : new LdapName(peerCertificate.getSubjectX500Principal().getName()).getRdns()) {
        if (part.getType().equalsIgnoreCase("CN")) {
          names.add(part.getValue().toString());
        }
      }
      var alternativeNames = peerCertificate.getSubjectAlternativeNames();
      if (alternativeNames != null) {
        for (List<?> name : alternativeNames) {
          if (name.get(0).equals(DNS_NAME)) {
            names.add(name.get(1).toString());
          }
        }
      }
    } catch (SSLPeerUnverifiedException | InvalidNameException | CertificateParsingException e) {
      throw new IOException("TLS: the certificate contains no name: " + e.getMessage(), e);
    }
    return names;
  }
}
