/**
 * Reads YAML files with the line in every error message. The only package that uses the YAML
 * parser; imports nothing of Minos. Read {@link minos.yaml.YamlFields}.
 */
@NullMarked
package minos.yaml;

import org.jspecify.annotations.NullMarked;
