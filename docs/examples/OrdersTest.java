import cluster.Wait;
import java.time.Duration;
import java.util.List;
import jupiter.CasebookTest;
import kit.Case;
import systems.service.SentValues;
import systems.service.Service;

class OrdersTest {
    @CasebookTest
    void ordersSurviveACrash(Case c) {
        var shop = Service.of(c)
                .command(n -> List.of("python3", "orders.py", "" + n.port()))
                .start();
        var sent = SentValues.of(c);
        shop.clients(
                2, (node, i) -> sent.send(node, order -> node.post("/", order).status() == 201));
        Wait.until(
                "ten orders are stored",
                Duration.ofSeconds(30),
                shop.node(1).process(),
                () -> Wait.Seen.when(shop.node(1).get("/").text().lines().count() >= 10, "fewer"));
        shop.node(1).kill();
        shop.node(1).start();
        shop.pass(Duration.ofSeconds(1));
        shop.stopClients();
        c.check("orders.are-all-there", shop.node(1).get("/").text().lines().toList(), sent.areAllThere());
    }
}
