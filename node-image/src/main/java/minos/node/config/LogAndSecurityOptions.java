package minos.node.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import minos.secure.Credentials;
import minos.secure.MutualTls;

/**
 * Optional settings of a server: event log, TLS, token.
 *
 * @param eventFile the structured event log
 * @param tls certificates for all connections
 * @param tokenFile holds the token that clients must send
 * @param notes notices to log at startup
 * @param acceptsFaultCommands whether tests may inject faults
 */
public record LogAndSecurityOptions(
    Optional<Path> eventFile,
    Optional<LogAndSecurityOptions.TlsFiles> tls,
    Optional<Path> tokenFile,
    List<String> notes,
    boolean acceptsFaultCommands) {

  /**
   * The PEM files with certificates and private key.
   *
   * @param certificate this server's certificate, followed by any intermediate certificates
   * @param key its private key, PKCS#8
   * @param authority the CA certificates that sign server and client certificates
   */
  public record TlsFiles(Path certificate, Path key, Path authority) {}

  /**
   * Reads the certificate and token files.
   *
   * @throws IOException with a one-line message naming the file, problem and fix
   */
  public Credentials loadCredentials() throws IOException {
    Optional<MutualTls> mutualTls =
        tls.isPresent()
            ? Optional.of(
                MutualTls.load(tls.get().certificate(), tls.get().key(), tls.get().authority()))
            : Optional.empty();
    String token = tokenFile.isPresent() ? Credentials.token(tokenFile.get()) : "";
    return new Credentials(mutualTls, token);
  }
}
