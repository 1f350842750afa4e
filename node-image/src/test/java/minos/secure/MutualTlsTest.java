package minos.secure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import minos.secure.Credentials.UntrustedPeerException;
import minos.secure.MutualTls.PemFiles;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Credentials")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MutualTlsTest {
  @TempDir private Path folder;

  @Test
  void that_cannot_be_read_say_which_file_and_what_to_do() throws Exception {
    Path empty = Files.writeString(folder.resolve("empty"), "");
    Path old =
        Files.writeString(folder.resolve("old"), Certificates.pem("RSA PRIVATE KEY", new byte[9]));
    Path odd =
        Files.writeString(folder.resolve("odd"), Certificates.pem("PRIVATE KEY", new byte[9]));

    assertEquals(empty + ": contains no -----BEGIN CERTIFICATE-----", whyNoCertificate(empty));
    assertEquals(empty + ": contains no -----BEGIN PRIVATE KEY-----", whyNoKey(empty));
    assertEquals(
        old
            + ": contains a RSA PRIVATE KEY, expected PKCS#8; convert it:"
            + " openssl pkcs8 -topk8 -nocrypt -in "
            + old,
        whyNoKey(old));
    assertEquals(odd + ": the key is none of [RSA, EC, EdDSA]", whyNoKey(odd));
  }

  @Test
  void accept_whoever_knows_the_token_and_never_log_it() throws IOException {
    Path file = Files.writeString(folder.resolve("token"), " s3cret \n");
    Credentials credentials = new Credentials(Optional.empty(), Credentials.token(file));

    credentials.authenticate(new Socket(), Optional.empty(), "s3cret");
    credentials.authenticate(new Socket(), Optional.of("n2"), "s3cret");

    assertEquals("wrong token", refusal(credentials, Optional.empty(), "s3creT"));
    assertEquals("missing token", refusal(credentials, Optional.empty(), ""));
    assertEquals("missing token", refusal(credentials, Optional.of("n2"), ""));
    assertFalse(credentials.toString().contains("s3cret"));
  }

  @Test
  void need_a_token_of_one_to_128_bytes() throws IOException {
    Path empty = Files.writeString(folder.resolve("empty"), " \n");
    Path longer = Files.writeString(folder.resolve("longer"), "x".repeat(129));

    assertEquals(
        empty + ": the token has 0 bytes; expected 1 to 128",
        assertThrows(IOException.class, () -> Credentials.token(empty)).getMessage());
    assertEquals(
        longer + ": the token has 129 bytes; expected 1 to 128",
        assertThrows(IOException.class, () -> Credentials.token(longer)).getMessage());
  }

  private static String refusal(Credentials credentials, Optional<String> server, String said) {
    return String.valueOf(
        assertThrows(
                UntrustedPeerException.class,
                () -> credentials.authenticate(new Socket(), server, said))
            .getMessage());
  }

  private static String whyNoCertificate(Path file) {
    return String.valueOf(
        assertThrows(IOException.class, () -> PemFiles.certificates(file)).getMessage());
  }

  private static String whyNoKey(Path file) {
    return String.valueOf(
        assertThrows(IOException.class, () -> PemFiles.privateKey(file)).getMessage());
  }
}
