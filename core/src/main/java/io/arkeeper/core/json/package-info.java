/** Typed access to parsed JSON and YAML, and the codec between records and the maps that a JSON library prints. */
package io.arkeeper.core.json;
