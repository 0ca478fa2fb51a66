/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;

/** Serves the two pages on loopback, and gets their grants from Sluice. No position passes through it. */
public final class Pages {
    private static final String USAGE = """
            Usage: launch Pages [OPTION...]
              --node URL  the HTTP address of Sluice (http://127.0.0.1:8080)
              --port N    the port of the pages; 0 picks a free one (3000)
            It logs in as the user pages, with the password in FLEET_PAGES_PASSWORD.""";

    private static final Map<String, String> TYPES =
            Map.of("html", "text/html; charset=utf-8", "js", "text/javascript", "css", "text/css");
    private static final int THREADS = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path folder = Path.of(System.getProperty("fleet.home"), "pages");
    private final Land land = new Land();
    private final String node;
    private final String login;
    private final Passes passes;

    private record Answer(int status, String type, String body) {
        static Answer text(int status, String body) {
            return new Answer(status, "text/plain; charset=utf-8", body);
        }
    }

    private Pages(String node, String password) {
        this.node = node;
        this.login =
                "Basic " + Base64.getEncoder().encodeToString(("pages:" + password).getBytes(StandardCharsets.UTF_8));
        this.passes = new Passes(password);
    }

    public static void main(String[] args) throws IOException {
        Options options = new Options(args, USAGE);
        String password = System.getenv().getOrDefault("FLEET_PAGES_PASSWORD", "");
        if (password.isEmpty()) {
            throw options.refuse("FLEET_PAGES_PASSWORD is not set");
        }
        Pages pages = new Pages(options.text("--node", "http://127.0.0.1:8080"), password);
        int port = (int) options.number("--port", 3000, 0, 0xffff);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", pages::serve);
        server.setExecutor(Executors.newFixedThreadPool(THREADS));
        server.start();
        String address = "http://127.0.0.1:" + server.getAddress().getPort();
        System.out.println("The map:      " + address + "/#" + pages.passes.issue(Passes.DISPATCHER) + "\n"
                + "A customer:   " + address + pages.link("0"));
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Answer answer = answer(exchange);
            byte[] body = answer.body.getBytes(StandardCharsets.UTF_8);
            String sources = "'self' " + node + " " + node.replaceFirst("http", "ws");
            exchange.getResponseHeaders().set("Content-Security-Policy", "default-src " + sources + "; img-src data:");
            exchange.getResponseHeaders().set("Content-Type", answer.type);
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.sendResponseHeaders(answer.status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Answer answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (!exchange.getRequestMethod().equals("POST")) {
            return file(path.equals("/") ? "/map.html" : path);
        }
        Optional<String> holder = Optional.ofNullable(
                        exchange.getRequestHeaders().getFirst("Fleet-Pass"))
                .flatMap(passes::holder);
        if (holder.isEmpty()) {
            return Answer.text(401, "This link is not valid.");
        }
        if (path.equals("/grant")) {
            return grant(holder.get());
        }
        if (path.matches("/links/\\d{1,8}") && holder.get().equals(Passes.DISPATCHER)) {
            return Answer.text(200, link(path.substring("/links/".length())));
        }
        return Answer.text(403, "This link does not allow that.");
    }

    private Answer file(String path) throws IOException {
        if (path.equals("/land.json")) {
            Object body = Map.of("node", node, "towns", Land.TOWNS, "villages", Land.VILLAGES, "roads", land.roads());
            return new Answer(200, "application/json", json.writeValueAsString(body));
        }
        if (!path.matches("/[a-z]+\\.(html|js|css)") || !Files.exists(folder.resolve(path.substring(1)))) {
            return Answer.text(404, "There is no such page.");
        }
        String type = TYPES.get(path.substring(path.indexOf('.') + 1));
        return new Answer(200, type, Files.readString(folder.resolve(path.substring(1))));
    }

    private String link(String truck) {
        return "/truck.html#" + passes.issue(truck);
    }

    /** The truck comes from the signed pass, and goes into the filter only as a parameter. */
    private Answer grant(String holder) throws IOException {
        List<Map<String, Object>> read = holder.equals(Passes.DISPATCHER)
                ? List.of(Map.of("topic", "positions", "all", true), Map.of("topic", "region-minutes", "all", true))
                : List.of(
                        Map.of("topic", "positions", "filter", "key == :truck", "parameters", Map.of("truck", holder)));
        HttpRequest request = HttpRequest.newBuilder(URI.create(node + "/v1/grants"))
                .timeout(TIMEOUT)
                .header("Authorization", login)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        json.writeValueAsString(Map.of("subject", holder, "read", read))))
                .build();
        try {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() == 201) {
                return Answer.text(
                        200, json.readTree(response.body()).get("grant").asText());
            }
            System.err.println("pages: Sluice refuses a grant: " + response.body());
        } catch (IOException e) {
            System.err.println("pages: Sluice does not answer: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Answer.text(502, "Sluice has issued no grant.");
    }
}
