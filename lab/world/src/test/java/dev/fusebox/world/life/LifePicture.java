package dev.fusebox.world.life;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Draws how far each rival has fallen behind a run without faults, with a dot for each call for a person. */
final class LifePicture {
    private static final int LEFT = 60;
    private static final int TOP = 50;
    private static final int WIDTH = 620;
    private static final int HEIGHT = 300;
    private static final int TICKS = 4;
    private static final String[] COLOURS = {"#1d5fa8", "#b3261e", "#b26a00", "#2e7d32"};

    private final Lives lives;
    private final long topHours;
    private final StringBuilder svg = new StringBuilder();

    private LifePicture(Lives lives) {
        this.lives = lives;
        double most = lives.accounts().values().stream()
                .mapToDouble(account -> account.lostBefore(Integer.MAX_VALUE))
                .max()
                .orElseThrow();
        topHours = TICKS * ((long) (most / 3_600 / TICKS) + 1);
    }

    static String of(Lives lives) {
        LifePicture picture = new LifePicture(lives);
        picture.drawAxes();
        lives.accounts().forEach(picture::draw);
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 720 400" font-family="sans-serif" font-size="13">
                <rect width="720" height="400" fill="white"/>
                %s</svg>
                """.formatted(picture.svg);
    }

    private void drawAxes() {
        text(
                LEFT,
                18,
                "start",
                "black",
                "Hours behind a run without faults (simulated). A dot is a call for a person.");
        for (int tick = 0; tick <= TICKS; tick++) {
            int y = TOP + HEIGHT - tick * HEIGHT / TICKS;
            svg.append("<path d=\"M%d %d h%d\" stroke=\"#ddd\"/>\n".formatted(LEFT, y, WIDTH));
            text(LEFT - 8, y + 4, "end", "black", String.valueOf(tick * topHours / TICKS));
            int day = tick * lives.settings().days() / TICKS;
            text((int) x(day * Settings.DAY), TOP + HEIGHT + 20, "middle", "black", "day " + day);
        }
    }

    private void draw(Rival rival, Account account) {
        String colour = COLOURS[rival.ordinal()];
        text(LEFT + 100 * rival.ordinal(), 38, "start", colour, rival.title);
        String points = IntStream.rangeClosed(0, WIDTH)
                .map(pixel -> (int) ((long) lives.settings().seconds() * pixel / WIDTH))
                .mapToObj(at -> String.format(Locale.ROOT, "%.0f,%.1f", x(at), y(account, at)))
                .collect(Collectors.joining(" "));
        svg.append(
                "<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2\"/>\n".formatted(points, colour));
        account.calls.forEach(call -> svg.append(String.format(
                Locale.ROOT,
                "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"3\" fill=\"%s\"/>\n",
                x(call.at()),
                y(account, call.at()),
                colour)));
    }

    private void text(int x, int y, String anchor, String colour, String words) {
        svg.append("<text x=\"%d\" y=\"%d\" text-anchor=\"%s\" fill=\"%s\">%s</text>\n"
                .formatted(x, y, anchor, colour, words));
    }

    private double x(int at) {
        return LEFT + (double) WIDTH * at / lives.settings().seconds();
    }

    private double y(Account account, int at) {
        return TOP + HEIGHT * (1 - account.lostBefore(at) / 3_600 / topHours);
    }
}
