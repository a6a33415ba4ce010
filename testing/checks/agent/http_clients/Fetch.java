import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;

/** Usage: Fetch HttpClient|HttpURLConnection URL [BODY]. Prints the response as it arrives. */
public final class Fetch {
    public static void main(String[] arguments) throws Exception {
        URI url = URI.create(arguments[1]);
        String body = arguments.length > 2 ? arguments[2] : "";
        InputStream response = arguments[0].equals("HttpClient") ? withClient(url, body) : withConnection(url, body);
        response.transferTo(System.out);
    }

    private static InputStream withClient(URI url, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(url).header("Fusebox-Client", "test");
        if (!body.isEmpty()) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        HttpResponse<InputStream> response =
                HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        if (response.statusCode() >= 300) {
            throw new IOException("status " + response.statusCode());
        }
        return response.body();
    }

    private static InputStream withConnection(URI url, String body) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        connection.setRequestProperty("Fusebox-Client", "test");
        if (!body.isEmpty()) {
            connection.setDoOutput(true);
            connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        }
        return connection.getInputStream();
    }
}
