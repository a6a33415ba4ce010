package dev.fusebox.agent.roster;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Reads one JSON object key by key, rejects unknown keys, and reports errors with their line. A key whose value is {@code null} counts as absent. */
final class StrictJsonObject {
    private final JsonParser json;
    private final String what;
    private final Map<String, Field> fields = new HashMap<>();
    private final Set<String> required = new LinkedHashSet<>();

    /** Reads the value of one key; the parser is at the value's first token. */
    interface Field {
        void read(JsonParser json) throws IOException, InvalidJsonException;
    }

    interface Text {
        void is(String value);
    }

    interface Number {
        void is(int value);
    }

    /** An error in the file, with its line number. */
    static final class InvalidJsonException extends Exception {
        private static final long serialVersionUID = 1;
        private final int line;

        InvalidJsonException(JsonLocation where, String reason) {
            super(reason);
            this.line = where.getLineNr();
        }

        int line() {
            return line;
        }
    }

    /** Creates a reader; {@code what} names the object in error messages. */
    StrictJsonObject(JsonParser json, String what) {
        this.json = json;
        this.what = what;
    }

    StrictJsonObject field(String key, Field field) {
        fields.put(key, field);
        return this;
    }

    StrictJsonObject text(String key, Text text) {
        return field(key, parser -> text.is(text(parser, key)));
    }

    StrictJsonObject number(String key, Number number) {
        return field(key, parser -> number.is(number(parser, key)));
    }

    StrictJsonObject required(String... keys) {
        required.addAll(Set.of(keys));
        return this;
    }

    /** Reads the object, moving the parser from the opening to the closing brace. */
    void read() throws IOException, InvalidJsonException {
        expect(json.currentToken() == JsonToken.START_OBJECT, what + " must be an object");
        JsonLocation start = json.currentTokenLocation();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String key = json.currentName();
            Field field = fields.get(key);
            if (field == null) {
                throw wrong(json, "unknown key \"" + key + "\" in " + what);
            }
            if (json.nextToken() != JsonToken.VALUE_NULL) {
                required.remove(key);
                field.read(json);
            }
        }
        if (!required.isEmpty()) {
            throw new InvalidJsonException(
                    start,
                    what + " has no \"" + required.stream().sorted().findFirst().orElseThrow() + "\"");
        }
    }

    /** Reads an array of at most {@code max} elements. */
    static void array(JsonParser json, String what, int max, Field element) throws IOException, InvalidJsonException {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            throw wrong(json, what + " must be an array");
        }
        for (int count = 0; json.nextToken() != JsonToken.END_ARRAY; count++) {
            if (count == max) {
                throw wrong(json, what + " has more than " + max + " entries");
            }
            element.read(json);
        }
    }

    static InvalidJsonException wrong(JsonParser json, String reason) {
        return new InvalidJsonException(json.currentTokenLocation(), reason);
    }

    private void expect(boolean holds, String reason) throws InvalidJsonException {
        if (!holds) {
            throw wrong(json, reason);
        }
    }

    private static String text(JsonParser json, String key) throws IOException, InvalidJsonException {
        if (json.currentToken() != JsonToken.VALUE_STRING) {
            throw wrong(json, key + " must be a string");
        }
        return json.getText();
    }

    private static int number(JsonParser json, String key) throws IOException, InvalidJsonException {
        if (!json.currentToken().isNumeric() || json.getDoubleValue() != Math.rint(json.getDoubleValue())) {
            throw wrong(json, key + " must be a whole number");
        }
        if (Math.abs(json.getDoubleValue()) > Integer.MAX_VALUE) {
            throw wrong(json, key + " is too large");
        }
        return (int) json.getDoubleValue();
    }
}
