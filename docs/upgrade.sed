# Upgrades the cases of 52ed79ca: sed -i -f upgrade.sed FILE...
s/systems\.rimio\.S3Xml/systems.s3.S3Document/g
s/S3Xml/S3Document/g
s/casebook:casebook:1\.[12]\.0/casebook:casebook:1.3.0/
s/c\.closeAtEnd(PowerCut\.of(/c.context().bind(PowerCut.class, PowerCut.of(/
s/RandomKills\.search(c, \([A-Za-z]*\)::start, \(.*\), (box, kills) -> {/kit.Unchecked.run(() -> { var box = \1.start(); Supplier<RandomKills> kills = () -> RandomKills.drawn(c, box, \2);/
