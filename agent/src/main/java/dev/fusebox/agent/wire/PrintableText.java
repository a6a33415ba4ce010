package dev.fusebox.agent.wire;

/** Sanitises texts and ids from other programs, which end up in logs, in the group's status and on terminals. */
public final class PrintableText {
    private PrintableText() {}

    /**
     * Returns the text with a space in place of each character that could begin a line, control a terminal or change
     * the order of what is shown.
     */
    public static String of(String text) {
        if (isPlain(text)) {
            return text;
        }
        StringBuilder plain = new StringBuilder(text.length());
        text.codePoints().map(c -> isControl(c) ? ' ' : c).forEach(plain::appendCodePoint);
        return plain.toString();
    }

    /** Returns whether the text has no character that {@link #of} would replace. */
    public static boolean isPlain(String text) {
        // A loop for ASCII, because a coordinator checks several texts of each rank in every second of a pause.
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character < ' ' || character > '~') {
                return text.codePoints().noneMatch(PrintableText::isControl);
            }
        }
        return true;
    }

    private static boolean isControl(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }
}
