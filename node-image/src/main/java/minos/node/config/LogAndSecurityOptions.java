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
 * @param eventFile file of the structured event log
 * @param tls certificates for all connections
 * @param tokenFile file with the token that clients must send
 * @param notes lines that the user should see at the start
 * @param acceptsFaultCommands whether tests may make the server fail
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
   * Reads the files with certificates and token.
   *
   * @throws IOException with one line: which file, what is wrong, what to do
   */
  public Credentials loadCredentials() throws IOException {
    Optional<MutualTls> mutualTls =
        tls.isPresent()
            ? Optional.of(
                MutualTls.load(tls.get().certificate(), tls.get().key(), tls.get().authority()))
            : Optional.empty();
    return new Credentials(
        mutualTls, tokenFile.isPresent() ? Credentials.token(tokenFile.get()) : "");
  }
}
