package dev.fusebox.agent.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Writes and reads JSON. */
public final class Json {
    private static final JsonFactory FACTORY = new JsonFactory();
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private static final int MAX_DEPTH = 8;

    private Json() {}

    /** Writes the fields of an object. */
    @FunctionalInterface
    public interface Fields {
        void writeTo(JsonGenerator json) throws IOException;
    }

    /** Returns a JSON object with these fields, on one line. */
    public static String object(Fields fields) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            json.writeStartObject();
            fields.writeTo(json);
            json.writeEndObject();
        } catch (IOException impossible) {
            throw new UncheckedIOException("a string cannot be written", impossible);
        }
        return text.toString();
    }

    /**
     * Returns the scalar fields of a JSON object as strings, skipping arrays, nested objects and {@code null}. Blank
     * text has no fields. Returns empty if the text is not a JSON object.
     */
    public static Optional<Map<String, String>> plainFields(String text) {
        return read(text, name -> {});
    }

    /** Returns the names of all fields that are not {@code null}; none if the text is not a JSON object. */
    public static Set<String> fieldNames(String text) {
        Set<String> names = new LinkedHashSet<>();
        return read(text, names::add).isPresent() ? names : Set.of();
    }

    /**
     * Returns a JSON value as maps, lists and strings, without fields that are {@code null}. Returns empty if the text
     * is not JSON, or is nested too deeply.
     */
    public static Optional<Object> tree(String text) {
        try (JsonParser json = FACTORY.createParser(text)) {
            if (json.nextToken() == null) {
                return Optional.empty();
            }
            Object value = value(json, 0);
            return json.nextToken() == null ? Optional.of(value) : Optional.empty();
        } catch (IOException broken) {
            return Optional.empty();
        }
    }

    private static Object value(JsonParser json, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new IOException("nested too deeply");
        }
        if (json.currentToken() == JsonToken.START_ARRAY) {
            List<Object> elements = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                elements.add(value(json, depth + 1));
            }
            return elements;
        }
        if (json.currentToken() == JsonToken.START_OBJECT) {
            Map<String, Object> fields = new HashMap<>();
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String name = json.currentName();
                if (json.nextToken() != JsonToken.VALUE_NULL) {
                    fields.put(name, value(json, depth + 1));
                }
            }
            return fields;
        }
        return json.getText();
    }

    private static Optional<Map<String, String>> read(String marked, Consumer<String> names) {
        String text = marked.startsWith(BYTE_ORDER_MARK) ? marked.substring(1) : marked;
        Map<String, String> fields = new HashMap<>();
        if (text.isBlank()) {
            return Optional.of(fields);
        }
        try (JsonParser json = FACTORY.createParser(text)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return Optional.empty();
            }
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String name = json.currentName();
                JsonToken value = json.nextToken();
                if (value == JsonToken.VALUE_NULL) {
                    continue;
                }
                names.accept(name);
                if (value.isScalarValue()) {
                    fields.put(name, json.getText());
                } else {
                    json.skipChildren();
                }
            }
            return json.nextToken() == null ? Optional.of(fields) : Optional.empty();
        } catch (IOException broken) {
            return Optional.empty();
        }
    }
}
