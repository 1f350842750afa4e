package minos.yaml;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.io.Reader;
import org.yaml.snakeyaml.events.ScalarEvent;

/**
 * Creates parsers that also report the anchor of a scalar, as in {@code image: &image redis}.
 * Jackson's own parser reports only those of lists and mappings.
 */
final class ScalarAnchorFactory extends YAMLFactory {
  @Override
  protected YAMLParser _createParser(Reader reader, IOContext context) {
    return new YAMLParser(
        context, _parserFeatures, _yamlParserFeatures, _loaderOptions, _objectCodec, reader) {
      @Override
      protected JsonToken _decodeScalar(ScalarEvent scalar) throws IOException {
        _currentAnchor = scalar.getAnchor();
        return super._decodeScalar(scalar);
      }
    };
  }
}
