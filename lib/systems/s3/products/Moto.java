package systems.s3.products;

import java.util.List;

/** The server of moto, which keeps all in memory and asks nobody for a signature. */
public final class Moto implements S3Product {
    @Override
    public String program() {
        return "moto_server";
    }

    @Override
    public String remedy() {
        return "pip install 'moto[s3,server]'";
    }

    @Override
    public List<String> arguments(S3Place place) {
        return List.of("-H", "127.0.0.1", "-p", place.port(0));
    }
}
