# Known deviations of rimio from docs/contracts/object-store.md, each found by a check of this collection.
# A row is strict: when its check passes, the row is out of date and the case fails. Only a race may be marked "sometimes".
target: rimio
rows:
  - check: 001/resolve.inner-double-slash-is-echoed-normal
    clause: "12"
    seen: "A path with an inner double slash is refused with 400 in place of being collapsed."
    since: 7a82d65
    reproduce: ./jbang cases/001_cluster_bootstrap.java --binary RIMIO
    got: "was \"\""
  - check: 001/resolve.inner-double-slash-shares-the-slot
    clause: "12"
    seen: "A path with an inner double slash is refused with 400 in place of being collapsed."
    since: 7a82d65
    reproduce: ./jbang cases/001_cluster_bootstrap.java --binary RIMIO
    got: "was <-1L>"
  - check: 003/repair-again.repairs-nothing
    clause: "20"
    seen: "Repair counts every path it looked at, also those that were equal."
    since: 7a82d65
    reproduce: ./jbang cases/003_internal_healing.java --binary RIMIO
    got: "was <4L>"
  - check: 003/repair.counts-at-most-what-changed
    clause: "20"
    seen: "Repair counts every path it looked at, also those that were equal."
    since: 7a82d65
    reproduce: ./jbang cases/003_internal_healing.java --binary RIMIO
  - check: 003/returned.get-current-value
    clause: "3"
    seen: "A returned node answers reads from its own disk: the overwritten value is stale, the deleted one is back."
    since: 7a82d65
    reproduce: ./jbang cases/003_internal_healing.java --binary RIMIO
    got: "was 3000 bytes with sha256 {hex}…{text}"
  - check: 003/returned.get-deleted-is-410
    clause: "3"
    seen: "A returned node answers reads from its own disk: the overwritten value is stale, the deleted one is back."
    since: 7a82d65
    reproduce: ./jbang cases/003_internal_healing.java --binary RIMIO
    got: "was <200>"
  - check: 007/damaged.is-5xx-and-not-kept
    clause: "23"
    seen: "Bytes from the archive are checked by length only: with a wrong hash they are served and kept."
    since: 7a82d65
    reproduce: ./jbang cases/007_archive_readthrough.java --binary RIMIO
  - check: 007/longer.is-5xx-and-not-kept
    clause: "23"
    seen: "The size of an archive object is never asked: a range of a longer object is served and kept."
    since: 7a82d65
    reproduce: ./jbang cases/007_archive_readthrough.java --binary RIMIO
  - check: 008/trace.accepted-by-tlc
    clause: "7"
    seen: "A write id repeated through another node is a second write, which the specification forbids."
    since: 7a82d65
    reproduce: ./jbang cases/008_tla_trace.java --binary RIMIO
  - check: 009/outsider-init.leaves-the-namespace-empty
    clause: "52"
    seen: "A node that is not in its own file persists that file as the bootstrap before it refuses to start."
    since: 7a82d65
    reproduce: ./jbang cases/009_first_bootstrap_wins.java --binary RIMIO
    got: "was <false>"
  - check: 009/outsider-start.leaves-the-namespace-empty
    clause: "52"
    seen: "A node that is not in its own file persists that file as the bootstrap before it refuses to start."
    since: 7a82d65
    reproduce: ./jbang cases/009_first_bootstrap_wins.java --binary RIMIO
    got: "was <false>"
  - check: 009/zero-slots.exits-1
    clause: "53"
    seen: "total_slots 0 is persisted and served."
    since: 7a82d65
    reproduce: ./jbang cases/009_first_bootstrap_wins.java --binary RIMIO
    got: "was \"serves\""
  - check: 009/zero-slots.leaves-the-namespace-empty
    clause: "53"
    seen: "total_slots 0 is persisted and served."
    since: 7a82d65
    reproduce: ./jbang cases/009_first_bootstrap_wins.java --binary RIMIO
    got: "was <false>"
  - check: 010/corrected-list.imports-every-path
    clause: "25"
    seen: "The bootstrap is stored before the scan: after a failed scan no later init does it again."
    since: 7a82d65
    reproduce: ./jbang cases/010_init_scan.java --binary RIMIO
    got: "was <[]>"
  - check: 010/list.shows-every-path
    clause: "15"
    seen: "After init the list is empty until each slot is touched by another request."
    since: 7a82d65
    reproduce: ./jbang cases/010_init_scan.java --binary RIMIO
    got: "was <[]>"
  - check: 011/hash.reads-back
    clause: "27"
    seen: "The archive_url holds the key unescaped and is read back as a url: a path with this character is lost once its local part is."
    since: 7a82d65
    reproduce: ./jbang cases/011_archive_redis.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"Part not found{text}"
  - check: 011/non-ascii.reads-back
    clause: "27"
    seen: "The archive_url holds the key unescaped and is read back as a url: a path with this character is lost once its local part is."
    since: 7a82d65
    reproduce: ./jbang cases/011_archive_redis.java --binary RIMIO
    got: "was 76 bytes with sha256 {hex}…{text}"
  - check: 011/numeric-prefix.reads-back
    clause: "27"
    seen: "A numeric key prefix is read back as the number of a database."
    since: 7a82d65
    reproduce: ./jbang cases/011_archive_redis.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"Part not found{text}"
  - check: 011/question-mark.reads-back
    clause: "27"
    seen: "The archive_url holds the key unescaped and is read back as a url: a path with this character is lost once its local part is."
    since: 7a82d65
    reproduce: ./jbang cases/011_archive_redis.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"Part not found{text}"
  - check: 011/space.reads-back
    clause: "27"
    seen: "The archive_url holds the key unescaped and is read back as a url: a path with this character is lost once its local part is."
    since: 7a82d65
    reproduce: ./jbang cases/011_archive_redis.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"Part not found{text}"
  - check: 012/hash.reads-back
    clause: "27"
    seen: "The archive_url holds the key unescaped and is read back as a url: a path with this character is lost once its local part is."
    since: 7a82d65
    reproduce: ./jbang cases/012_archive_s3.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"Part not found{text}"
  - check: 012/non-ascii.reads-back
    clause: "27"
    seen: "The archive_url holds the key unescaped and is read back as a url: a path with this character is lost once its local part is."
    since: 7a82d65
    reproduce: ./jbang cases/012_archive_s3.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"Part not found{text}"
  - check: 012/question-mark.reads-back
    clause: "27"
    seen: "The archive_url holds the key unescaped and is read back as a url: a path with this character is lost once its local part is."
    since: 7a82d65
    reproduce: ./jbang cases/012_archive_s3.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"Part not found{text}"
  - check: 012/space.reads-back
    clause: "27"
    seen: "The archive_url holds the key unescaped and is read back as a url: a path with this character is lost once its local part is."
    since: 7a82d65
    reproduce: ./jbang cases/012_archive_s3.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"Part not found{text}"
  - check: 013/get.no-content-range
    clause: "34"
    seen: "GET without Range answers 206 with a Content-Range."
    since: 7a82d65
    reproduce: ./jbang cases/013_s3_gateway_basic.java --binary RIMIO
    got: ["was \"bytes 0-199/200\"", "was \"bytes 0-249/250\"", "was \"bytes 0-99/100\"", "was \"bytes 0-149/150\"", "was \"bytes 0-299/300\""]
  - check: 013/get.whole-object-is-200
    clause: "34"
    seen: "GET without Range answers 206 with a Content-Range."
    since: 7a82d65
    reproduce: ./jbang cases/013_s3_gateway_basic.java --binary RIMIO
    got: "was <206>"
  - check: 013/sdk-put.stores-the-body-as-it-is
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/013_s3_gateway_basic.java --binary RIMIO
    got: ["was 394 bytes with sha256 {hex}…{text};chunk-signature={hex}", "was 444 bytes with sha256 {hex}…{text};chunk-signature={hex}", "was 494 bytes with sha256 {hex}…{text};chunk-signature={hex}", "was 544 bytes with sha256 {hex}…{text};chunk-signature={hex}", "was 595 bytes with sha256 {hex}…{text};chunk-signature={hex}"]
  - check: 014/get.whole-object-is-200
    clause: "34"
    seen: "GET without Range answers 206 with a Content-Range."
    since: 7a82d65
    reproduce: ./jbang cases/014_s3_get_object_compat.java --binary RIMIO
    got: "was <206>"
  - check: 014/good-date.answers-200
    clause: "34"
    seen: "GET without Range answers 206 with a Content-Range."
    since: 7a82d65
    reproduce: ./jbang cases/014_s3_get_object_compat.java --binary RIMIO
    got: "was <206>"
  - check: 014/override.answers-200
    clause: "34"
    seen: "GET without Range answers 206 with a Content-Range."
    since: 7a82d65
    reproduce: ./jbang cases/014_s3_get_object_compat.java --binary RIMIO
    got: "was <206>"
  - check: 015/checksum-crc32.keeps-the-body
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was 233 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 015/checksum-crc32.keeps-the-generation
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <2L>"
  - check: 015/checksum-crc32.status
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <200>"
  - check: 015/checksum-crc32.xml-code
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was \"\""
  - check: 015/checksum-sha256.keeps-the-body
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was 233 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 015/checksum-sha256.keeps-the-generation
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <2L>"
  - check: 015/checksum-sha256.status
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <200>"
  - check: 015/checksum-sha256.xml-code
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was \"\""
  - check: 015/copy.keeps-the-body
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was 354 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 015/copy.keeps-the-generation
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <2L>"
  - check: 015/copy.status
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <200>"
  - check: 015/copy.xml-code
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was \"\""
  - check: 015/grant-full-control.keeps-the-body
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was 354 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 015/grant-full-control.keeps-the-generation
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <2L>"
  - check: 015/grant-full-control.status
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <200>"
  - check: 015/grant-full-control.xml-code
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was \"\""
  - check: 015/grant-read.keeps-the-body
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was 354 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 015/grant-read.keeps-the-generation
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <2L>"
  - check: 015/grant-read.status
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <200>"
  - check: 015/grant-read.xml-code
    clause: "38"
    seen: "The header is ignored: the object is stored as if it were not there."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was \"\""
  - check: 015/subresource-acl.keeps-the-body
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was 3 bytes with sha256 {hex}…{text}"
  - check: 015/subresource-acl.keeps-the-generation
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <2L>"
  - check: 015/subresource-acl.status
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <200>"
  - check: 015/subresource-acl.xml-code
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was \"\""
  - check: 015/subresource-get-acl.status
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <206>"
  - check: 015/subresource-get-acl.xml-code
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was \"\""
  - check: 015/subresource-get-legal-hold.status
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <206>"
  - check: 015/subresource-get-legal-hold.xml-code
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was \"\""
  - check: 015/subresource-get-retention.status
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <206>"
  - check: 015/subresource-get-retention.xml-code
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was \"\""
  - check: 015/subresource-get-tagging.status
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <206>"
  - check: 015/subresource-get-tagging.xml-code
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was \"\""
  - check: 015/subresource-legal-hold.keeps-the-body
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was 3 bytes with sha256 {hex}…{text}"
  - check: 015/subresource-legal-hold.keeps-the-generation
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <2L>"
  - check: 015/subresource-legal-hold.status
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <200>"
  - check: 015/subresource-legal-hold.xml-code
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was \"\""
  - check: 015/subresource-retention.keeps-the-body
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was 3 bytes with sha256 {hex}…{text}"
  - check: 015/subresource-retention.keeps-the-generation
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <2L>"
  - check: 015/subresource-retention.status
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <200>"
  - check: 015/subresource-retention.xml-code
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was \"\""
  - check: 015/subresource-tagging.keeps-the-body
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was 3 bytes with sha256 {hex}…{text}"
  - check: 015/subresource-tagging.keeps-the-generation
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <2L>"
  - check: 015/subresource-tagging.status
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was <200>"
  - check: 015/subresource-tagging.xml-code
    clause: "38"
    seen: "The sub-resource is ignored: the request acts on the object itself."
    since: 7a82d65
    reproduce: ./jbang cases/015_s3_put_object_compat.java --binary RIMIO
    got: "was \"\""
  - check: 017/redis-port-above-65535.exits-2
    clause: "45"
    seen: "A redis:// URL with a port that is none is told as a Redis that cannot be reached, exit 1, and the port is not named."
    since: 7a82d65
    reproduce: ./jbang cases/017_bad_cluster_urls.java --binary RIMIO
    got: "was \"exit 1\""
  - check: 017/redis-port-above-65535.names-the-wrong-part
    clause: "45"
    seen: "A redis:// URL with a port that is none is told as a Redis that cannot be reached, exit 1, and the port is not named."
    since: 7a82d65
    reproduce: ./jbang cases/017_bad_cluster_urls.java --binary RIMIO
  - check: 017/redis-port-above-65535.says-invalid-registry-url
    clause: "45"
    seen: "A redis:// URL with a port that is none is told as a Redis that cannot be reached, exit 1, and the port is not named."
    since: 7a82d65
    reproduce: ./jbang cases/017_bad_cluster_urls.java --binary RIMIO
  - check: 017/redis-port-is-a-word.exits-2
    clause: "45"
    seen: "A redis:// URL with a port that is none is told as a Redis that cannot be reached, exit 1, and the port is not named."
    since: 7a82d65
    reproduce: ./jbang cases/017_bad_cluster_urls.java --binary RIMIO
    got: "was \"exit 1\""
  - check: 017/redis-port-is-a-word.names-the-wrong-part
    clause: "45"
    seen: "A redis:// URL with a port that is none is told as a Redis that cannot be reached, exit 1, and the port is not named."
    since: 7a82d65
    reproduce: ./jbang cases/017_bad_cluster_urls.java --binary RIMIO
  - check: 017/redis-port-is-a-word.says-invalid-registry-url
    clause: "45"
    seen: "A redis:// URL with a port that is none is told as a Redis that cannot be reached, exit 1, and the port is not named."
    since: 7a82d65
    reproduce: ./jbang cases/017_bad_cluster_urls.java --binary RIMIO
  - check: 018/back.list-shows-nothing-refused
    clause: "6"
    seen: "A write answered 503 stays on the node that refused it: it is read there at once, and later spreads."
    since: 7a82d65
    reproduce: ./jbang cases/018_write_quorum.java --binary RIMIO
  - check: 018/back.refused-delete-keeps-the-body
    clause: "6"
    seen: "A write answered 503 stays on the node that refused it: it is read there at once, and later spreads."
    since: 7a82d65
    reproduce: ./jbang cases/018_write_quorum.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"object deleted\"}"
  - check: 018/back.refused-overwrite-keeps-the-body
    clause: "6"
    seen: "A write answered 503 stays on the node that refused it: it is read there at once, and later spreads."
    since: 7a82d65
    reproduce: ./jbang cases/018_write_quorum.java --binary RIMIO
    got: "was 50 bytes with sha256 {hex}…{text}"
  - check: 018/back.refused-put-is-404
    clause: "6"
    seen: "A write answered 503 stays on the node that refused it: it is read there at once, and later spreads."
    since: 7a82d65
    reproduce: ./jbang cases/018_write_quorum.java --binary RIMIO
    got: "was <200>"
  - check: 018/back.refused-s3-put-is-404
    clause: "6"
    seen: "A write answered 503 stays on the node that refused it: it is read there at once, and later spreads."
    since: 7a82d65
    reproduce: ./jbang cases/018_write_quorum.java --binary RIMIO
    got: "was <206>"
  - check: 018/one-down.unknown-is-404
    clause: "11"
    seen: "With one node down, a path that nobody has answers 500."
    since: 7a82d65
    reproduce: ./jbang cases/018_write_quorum.java --binary RIMIO
    got: "was <500>"
  - check: 018/one-left.get-is-right-or-503
    clause: "6"
    seen: "A write answered 503 stays on the node that refused it: it is read there at once, and later spreads."
    since: 7a82d65
    reproduce: ./jbang cases/018_write_quorum.java --binary RIMIO
  - check: 018/one-left.get-kept-is-right-or-503
    clause: "6"
    seen: "A write answered 503 stays on the node that refused it: it is read there at once, and later spreads."
    since: 7a82d65
    reproduce: ./jbang cases/018_write_quorum.java --binary RIMIO
    got: "was \"410\""
  - check: 018/one-left.get-refused-is-no-value
    clause: "6"
    seen: "A write answered 503 stays on the node that refused it: it is read there at once, and later spreads."
    since: 7a82d65
    reproduce: ./jbang cases/018_write_quorum.java --binary RIMIO
    got: "was <200>"
  - check: 019/active-seed-forced.exits-2
    clause: "44"
    seen: "By cluster:// nobody asks whether the id is active: join says it succeeded and runs on beside the node that serves."
    since: 7a82d65
    reproduce: ./jbang cases/019_takeover.java --binary RIMIO
    got: "was \"runs on\""
  - check: 019/active-seed-forced.says-why
    clause: "44"
    seen: "By cluster:// nobody asks whether the id is active: join says it succeeded and runs on beside the node that serves."
    since: 7a82d65
    reproduce: ./jbang cases/019_takeover.java --binary RIMIO
  - check: 019/active-seed.exits-2
    clause: "44"
    seen: "By cluster:// nobody asks whether the id is active: join says it succeeded and runs on beside the node that serves."
    since: 7a82d65
    reproduce: ./jbang cases/019_takeover.java --binary RIMIO
    got: "was \"runs on\""
  - check: 019/active-seed.says-why
    clause: "44"
    seen: "By cluster:// nobody asks whether the id is active: join says it succeeded and runs on beside the node that serves."
    since: 7a82d65
    reproduce: ./jbang cases/019_takeover.java --binary RIMIO
  - check: 022/active-forced.exits-2
    clause: "44"
    seen: "By cluster:// nobody asks whether the id is active: join says it succeeded and ends only when it cannot bind the port."
    since: 7a82d65
    reproduce: ./jbang cases/022_embedded_start_join.java --binary RIMIO
    got: ["was \"runs on\"", "was \"exit 1\""]
  - check: 022/active-forced.says-why
    clause: "44"
    seen: "By cluster:// nobody asks whether the id is active: join says it succeeded and ends only when it cannot bind the port."
    since: 7a82d65
    reproduce: ./jbang cases/022_embedded_start_join.java --binary RIMIO
  - check: 022/active.exits-2
    clause: "44"
    seen: "By cluster:// nobody asks whether the id is active: join says it succeeded and ends only when it cannot bind the port."
    since: 7a82d65
    reproduce: ./jbang cases/022_embedded_start_join.java --binary RIMIO
    got: ["was \"runs on\"", "was \"exit 1\""]
  - check: 022/active.says-why
    clause: "44"
    seen: "By cluster:// nobody asks whether the id is active: join says it succeeded and ends only when it cannot bind the port."
    since: 7a82d65
    reproduce: ./jbang cases/022_embedded_start_join.java --binary RIMIO
  - check: 023/list-end.cursor-is-null
    clause: "14"
    seen: "next_cursor is the last path also when nothing follows."
    since: 7a82d65
    reproduce: ./jbang cases/023_native_list.java --binary RIMIO
    got: "was <false>"
  - check: 023/list-end.exact-limit-ends
    clause: "14"
    seen: "next_cursor is the last path also when nothing follows."
    since: 7a82d65
    reproduce: ./jbang cases/023_native_list.java --binary RIMIO
    got: "was <false>"
  - check: 023/list-prefix.letter-case-counts
    clause: "14"
    seen: "The prefix is an SQL LIKE pattern: _ and % are wildcards, and letter case is ignored."
    since: 7a82d65
    reproduce: ./jbang cases/023_native_list.java --binary RIMIO
  - check: 023/list-prefix.wildcards-are-literal
    clause: "14"
    seen: "The prefix is an SQL LIKE pattern: _ and % are wildcards, and letter case is ignored."
    since: 7a82d65
    reproduce: ./jbang cases/023_native_list.java --binary RIMIO
  - check: 023/list.complete-right-after-restart
    clause: "15"
    seen: "After a restart the list is empty until each slot has been touched."
    since: 7a82d65
    reproduce: ./jbang cases/023_native_list.java --binary RIMIO
    got: "was <[]>"
  - check: 024/form.double-slash-is-echoed-as-the-normal-form
    clause: "12"
    seen: "A path with an inner double slash is refused with 400 in place of being collapsed."
    since: 7a82d65
    reproduce: ./jbang cases/024_paths_and_limits.java --binary RIMIO
    got: "was \"\""
  - check: 024/form.double-slash-reads-the-same-blob
    clause: "12"
    seen: "A path with an inner double slash is refused with 400 in place of being collapsed."
    since: 7a82d65
    reproduce: ./jbang cases/024_paths_and_limits.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"Invalid request{text}"
  - check: 024/form.double-slash-writes-the-same-blob
    clause: "12"
    seen: "A path with an inner double slash is refused with 400 in place of being collapsed."
    since: 7a82d65
    reproduce: ./jbang cases/024_paths_and_limits.java --binary RIMIO
    got: "was <-1L>"
  - check: 024/form.many-slashes-is-echoed-as-the-normal-form
    clause: "12"
    seen: "A path with an inner double slash is refused with 400 in place of being collapsed."
    since: 7a82d65
    reproduce: ./jbang cases/024_paths_and_limits.java --binary RIMIO
    got: "was \"\""
  - check: 024/form.many-slashes-reads-the-same-blob
    clause: "12"
    seen: "A path with an inner double slash is refused with 400 in place of being collapsed."
    since: 7a82d65
    reproduce: ./jbang cases/024_paths_and_limits.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"Invalid request{text}"
  - check: 024/form.many-slashes-writes-the-same-blob
    clause: "12"
    seen: "A path with an inner double slash is refused with 400 in place of being collapsed."
    since: 7a82d65
    reproduce: ./jbang cases/024_paths_and_limits.java --binary RIMIO
    got: "was <-1L>"
  - check: 025/deleted.if-match-star-is-412
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <201>"
  - check: 025/deleted.stays-deleted
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <200>"
  - check: 025/if-match-list-without-it.is-412
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <201>"
  - check: 025/if-match-list-without-it.keeps-the-body
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was 3 bytes with sha256 {hex}…{text}"
  - check: 025/if-match-list-without-it.keeps-the-generation
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <2L>"
  - check: 025/if-match-wrong-etag.is-412
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <201>"
  - check: 025/if-match-wrong-etag.keeps-the-body
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was 3 bytes with sha256 {hex}…{text}"
  - check: 025/if-match-wrong-etag.keeps-the-generation
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <2L>"
  - check: 025/if-none-match-list-with-it.is-412
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <201>"
  - check: 025/if-none-match-list-with-it.keeps-the-body
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was 3 bytes with sha256 {hex}…{text}"
  - check: 025/if-none-match-list-with-it.keeps-the-generation
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <2L>"
  - check: 025/if-none-match-own-etag.is-412
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <201>"
  - check: 025/if-none-match-own-etag.keeps-the-body
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was 3 bytes with sha256 {hex}…{text}"
  - check: 025/if-none-match-own-etag.keeps-the-generation
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <2L>"
  - check: 025/if-none-match-star.is-412
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <201>"
  - check: 025/if-none-match-star.keeps-the-body
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was 3 bytes with sha256 {hex}…{text}"
  - check: 025/if-none-match-star.keeps-the-generation
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <2L>"
  - check: 025/missing.if-match-is-412
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <201>"
  - check: 025/missing.refused-write-creates-nothing
    clause: "13"
    seen: "If-Match and If-None-Match are ignored on a native PUT: the write is done."
    since: 7a82d65
    reproduce: ./jbang cases/025_native_preconditions.java --binary RIMIO
    got: "was <200>"
  - check: 026/corrupt-part.is-there-after-repair
    clause: "19"
    seen: "Repair trusts a part file of any content and fetches only a missing one."
    since: 7a82d65
    reproduce: ./jbang cases/026_healing_rules.java --binary RIMIO
    got: "was 500 bytes with sha256 {hex}…{text}"
  - check: 026/cut-part.is-there-after-repair
    clause: "19"
    seen: "Repair trusts a part file of any content and fetches only a missing one."
    since: 7a82d65
    reproduce: ./jbang cases/026_healing_rules.java --binary RIMIO
    got: ["was 250 bytes with sha256 {hex}…{text}", "was 125 bytes with sha256 {hex}…{text}"]
  - check: 026/heal-heads.by-any-prefix-length
    clause: "16"
    seen: "heal/heads finds nothing for prefixes of another length than two."
    since: 7a82d65
    reproduce: ./jbang cases/026_healing_rules.java --binary RIMIO
  - check: 026/heal-heads.one-prefix-is-a-part
    clause: "16"
    seen: "heal/heads finds nothing for prefixes of another length than two."
    since: 7a82d65
    reproduce: ./jbang cases/026_healing_rules.java --binary RIMIO
  - check: 026/older-source.repairs-nothing
    clause: "20"
    seen: "Repair counts every path it looked at, also those that were equal or older at the source."
    since: 7a82d65
    reproduce: ./jbang cases/026_healing_rules.java --binary RIMIO
    got: "was <1L>"
  - check: 026/repair.counts-exactly-what-changed
    clause: "20"
    seen: "Repair counts every path it looked at, also those that were equal or older at the source."
    since: 7a82d65
    reproduce: ./jbang cases/026_healing_rules.java --binary RIMIO
  - check: 027/higher-generation.loser-is-told
    clause: "2"
    seen: "A head that loses is answered applied:true."
    since: 7a82d65
    reproduce: ./jbang cases/027_head_order.java --binary RIMIO
    got: "was <false>"
  - check: 027/larger-digest.loser-is-told
    clause: "2"
    seen: "A head that loses is answered applied:true."
    since: 7a82d65
    reproduce: ./jbang cases/027_head_order.java --binary RIMIO
    got: "was <false>"
  - check: 027/larger-digest.wins-on-both
    clause: "17"
    seen: "Two values of one generation: the one that arrives last wins, so replicas stay different."
    since: 7a82d65
    reproduce: ./jbang cases/027_head_order.java --binary RIMIO
  - check: 027/meta-over-older-tombstone.loser-is-told
    clause: "2"
    seen: "A head that loses is answered applied:true."
    since: 7a82d65
    reproduce: ./jbang cases/027_head_order.java --binary RIMIO
    got: "was <false>"
  - check: 027/tombstone-over-meta.loser-is-told
    clause: "2"
    seen: "A head that loses is answered applied:true."
    since: 7a82d65
    reproduce: ./jbang cases/027_head_order.java --binary RIMIO
    got: "was <false>"
  - check: 028/abort.answers-501
    clause: "32"
    seen: "DELETE with uploadId deletes the object."
    since: 7a82d65
    reproduce: ./jbang cases/028_s3_multipart_refused.java --binary RIMIO
    got: "was <204>"
  - check: 028/abort.keeps-the-object
    clause: "32"
    seen: "DELETE with uploadId deletes the object."
    since: 7a82d65
    reproduce: ./jbang cases/028_s3_multipart_refused.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}<?xml{text}"
  - check: 028/abort.says-not-implemented
    clause: "32"
    seen: "DELETE with uploadId deletes the object."
    since: 7a82d65
    reproduce: ./jbang cases/028_s3_multipart_refused.java --binary RIMIO
    got: "was \"\""
  - check: 028/abort.takes-no-generation
    clause: "32"
    seen: "DELETE with uploadId deletes the object."
    since: 7a82d65
    reproduce: ./jbang cases/028_s3_multipart_refused.java --binary RIMIO
    got: "was <2L>"
  - check: 029/if-match.list-with-it-gives-the-body
    clause: "35"
    seen: "Of If-Match and If-None-Match only a single etag is understood: a list or the star never matches."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}<?xml{text}"
  - check: 029/if-match.list-with-it-is-200
    clause: "35"
    seen: "Of If-Match and If-None-Match only a single etag is understood: a list or the star never matches."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was <412>"
  - check: 029/if-match.own-etag-is-200
    clause: "34"
    seen: "GET without Range answers 206 with a Content-Range."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was <206>"
  - check: 029/if-match.star-gives-the-body
    clause: "35"
    seen: "Of If-Match and If-None-Match only a single etag is understood: a list or the star never matches."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}<?xml{text}"
  - check: 029/if-match.star-is-200
    clause: "35"
    seen: "Of If-Match and If-None-Match only a single etag is understood: a list or the star never matches."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was <412>"
  - check: 029/if-modified-since.own-date-has-no-body
    clause: "35"
    seen: "Nodes keep times of their own for one write: a Last-Modified that one told may be older than what another compares with."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    sometimes: true
  - check: 029/if-modified-since.own-date-is-304
    clause: "35"
    seen: "Nodes keep times of their own for one write: a Last-Modified that one told may be older than what another compares with."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    sometimes: true
  - check: 029/if-modified-since.past-is-200
    clause: "34"
    seen: "GET without Range answers 206 with a Content-Range."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was <206>"
  - check: 029/if-none-match.list-with-it-has-no-body
    clause: "35"
    seen: "Of If-Match and If-None-Match only a single etag is understood: a list or the star never matches."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was <300>"
  - check: 029/if-none-match.list-with-it-is-304
    clause: "35"
    seen: "Of If-Match and If-None-Match only a single etag is understood: a list or the star never matches."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was <206>"
  - check: 029/if-none-match.list-without-it-is-200
    clause: "34"
    seen: "GET without Range answers 206 with a Content-Range."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was <206>"
  - check: 029/if-none-match.star-has-no-body
    clause: "35"
    seen: "Of If-Match and If-None-Match only a single etag is understood: a list or the star never matches."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was <300>"
  - check: 029/if-none-match.star-is-304
    clause: "35"
    seen: "Of If-Match and If-None-Match only a single etag is understood: a list or the star never matches."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was <206>"
  - check: 029/if-none-match.wrong-etag-is-200
    clause: "34"
    seen: "GET without Range answers 206 with a Content-Range."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was <206>"
  - check: 029/if-unmodified-since.future-is-200
    clause: "34"
    seen: "GET without Range answers 206 with a Content-Range."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was <206>"
  - check: 029/if-unmodified-since.own-date-gives-the-body
    clause: "34"
    seen: "Nodes keep times of their own for one write: a Last-Modified that one told may be older than what another compares with."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    sometimes: true
  - check: 029/if-unmodified-since.own-date-is-200
    clause: "34"
    seen: "GET without Range answers 206 with a Content-Range; now and then it is 412, as another node keeps a later time for the same write."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: ["was <206>", "was <412>"]
  - check: 029/order.all-hold-is-200
    clause: "34"
    seen: "GET without Range answers 206 with a Content-Range."
    since: 7a82d65
    reproduce: ./jbang cases/029_s3_get_conditions.java --binary RIMIO
    got: "was <206>"
  - check: 030/prefix.letter-case-counts
    clause: "14"
    seen: "The prefix is an SQL LIKE pattern: _ is a wildcard, and letter case is ignored."
    since: 7a82d65
    reproduce: ./jbang cases/030_s3_list_compat.java --binary RIMIO
  - check: 030/prefix.underscore-is-literal
    clause: "14"
    seen: "The prefix is an SQL LIKE pattern: _ is a wildcard, and letter case is ignored."
    since: 7a82d65
    reproduce: ./jbang cases/030_s3_list_compat.java --binary RIMIO
  - check: 031/delete-race.nodes-agree
    clause: "17"
    seen: "A delete and a write of one generation leave different heads on the nodes."
    since: 7a82d65
    reproduce: ./jbang cases/031_concurrent_writers.java --binary RIMIO
    sometimes: true
  - check: 031/race.body-fits-its-etag
    clause: "17"
    seen: "The body of one writer is served under the etag of another."
    since: 7a82d65
    reproduce: ./jbang cases/031_concurrent_writers.java --binary RIMIO
    sometimes: true
  - check: 031/race.current-is-what-was-acknowledged
    clause: "1"
    seen: "A write is acknowledged with a generation that holds another body."
    since: 7a82d65
    reproduce: ./jbang cases/031_concurrent_writers.java --binary RIMIO
    sometimes: true
  - check: 031/race.generation-of-its-own
    clause: "2"
    seen: "Writers through different nodes are acknowledged with the same generation."
    since: 7a82d65
    reproduce: ./jbang cases/031_concurrent_writers.java --binary RIMIO
  - check: 031/race.nodes-agree
    clause: "17"
    seen: "After a race the nodes keep different values of one generation."
    since: 7a82d65
    reproduce: ./jbang cases/031_concurrent_writers.java --binary RIMIO
    sometimes: true
  - check: 031/shared-id.nodes-agree
    clause: "8"
    seen: "One write id, two bodies: the nodes keep different ones."
    since: 7a82d65
    reproduce: ./jbang cases/031_concurrent_writers.java --binary RIMIO
    sometimes: true
  - check: 032/write-id.after-restart-answers-200
    clause: "7"
    seen: "Write ids are kept in memory: after a restart, or on another node, the repeated write is done again."
    since: 7a82d65
    reproduce: ./jbang cases/032_crash_durability.java --binary RIMIO
    got: "was <201>"
  - check: 032/write-id.after-restart-same-generation
    clause: "7"
    seen: "Write ids are kept in memory: after a restart, or on another node, the repeated write is done again."
    since: 7a82d65
    reproduce: ./jbang cases/032_crash_durability.java --binary RIMIO
    got: "was <2L>"
  - check: 032/write-id.other-node-after-restart-same-generation
    clause: "7"
    seen: "Write ids are kept in memory: after a restart, or on another node, the repeated write is done again."
    since: 7a82d65
    reproduce: ./jbang cases/032_crash_durability.java --binary RIMIO
    got: "was <3L>"
  - check: 034/one-paused.delete-204-in-time
    clause: "4"
    seen: "A DELETE beside a paused node waits for it until that node's record has expired; nothing is answered within 12 s."
    since: 7a82d65
    reproduce: ./jbang cases/034_paused_peer.java --binary RIMIO
  - check: 034/one-paused.overwrite-201-in-time
    clause: "4"
    seen: "A write beside a paused node waits for it until that node's record has expired; nothing is answered within 12 s."
    since: 7a82d65
    reproduce: ./jbang cases/034_paused_peer.java --binary RIMIO
  - check: 034/one-paused.put-201-in-time
    clause: "4"
    seen: "A write beside a paused node waits for it until that node's record has expired; nothing is answered within 12 s."
    since: 7a82d65
    reproduce: ./jbang cases/034_paused_peer.java --binary RIMIO
  - check: 034/one-paused.unknown-404-in-time
    clause: "11"
    seen: "An unknown path beside a paused node is not answered within 12 s: the node asks the paused one, too."
    since: 7a82d65
    reproduce: ./jbang cases/034_paused_peer.java --binary RIMIO
  - check: 034/resumed.get-current-value
    clause: "3"
    seen: "On a busy machine the case waits until the paused node's record has expired. The node then misses writes, and answers reads from its own disk."
    since: 7a82d65
    reproduce: ./jbang cases/034_paused_peer.java --binary RIMIO
    sometimes: true
  - check: 034/resumed.get-deleted-is-410
    clause: "3"
    seen: "On a busy machine the case waits until the paused node's record has expired. The node then misses writes, and answers reads from its own disk."
    since: 7a82d65
    reproduce: ./jbang cases/034_paused_peer.java --binary RIMIO
    sometimes: true
  - check: 034/resumed.head-current-etag
    clause: "3"
    seen: "On a busy machine the case waits until the paused node's record has expired. The node then misses writes, and answers reads from its own disk."
    since: 7a82d65
    reproduce: ./jbang cases/034_paused_peer.java --binary RIMIO
    sometimes: true
  - check: 034/resumed.list-is-complete
    clause: "3"
    seen: "On a busy machine the case waits until the paused node's record has expired. The node then misses writes, and answers reads from its own disk."
    since: 7a82d65
    reproduce: ./jbang cases/034_paused_peer.java --binary RIMIO
    sometimes: true
  - check: 035/restarted.all-is-there-within-15s
    clause: "18"
    seen: "There is no background repair: what a node missed it gets by a request for it alone."
    since: 7a82d65
    reproduce: ./jbang cases/035_background_repair.java --binary RIMIO
  - check: 035/restarted.blob-after-a-delete-is-there
    clause: "18"
    seen: "There is no background repair: what a node missed it gets by a request for it alone."
    since: 7a82d65
    reproduce: ./jbang cases/035_background_repair.java --binary RIMIO
  - check: 035/restarted.deleted-blob-is-a-tombstone
    clause: "18"
    seen: "There is no background repair: what a node missed it gets by a request for it alone."
    since: 7a82d65
    reproduce: ./jbang cases/035_background_repair.java --binary RIMIO
  - check: 035/restarted.digests-are-equal
    clause: "18"
    seen: "There is no background repair: what a node missed it gets by a request for it alone."
    since: 7a82d65
    reproduce: ./jbang cases/035_background_repair.java --binary RIMIO
  - check: 035/restarted.new-blob-is-there
    clause: "18"
    seen: "There is no background repair: what a node missed it gets by a request for it alone."
    since: 7a82d65
    reproduce: ./jbang cases/035_background_repair.java --binary RIMIO
  - check: 035/restarted.overwritten-blob-is-the-new-one
    clause: "18"
    seen: "There is no background repair: what a node missed it gets by a request for it alone."
    since: 7a82d65
    reproduce: ./jbang cases/035_background_repair.java --binary RIMIO
  - check: 038/one-by-one.serves
    clause: "48"
    seen: "The log of the consensus is in memory only: a restarted node of an embedded registry finds no leader and exits with 1."
    since: 7a82d65
    reproduce: ./jbang cases/038_embedded_restart.java --binary RIMIO
  - check: 041/all-up.get-what-was-answered
    clause: "5"
    seen: "What one node acknowledged without the registry is 404 on the others."
    since: 7a82d65
    reproduce: ./jbang cases/041_registry_outage.java --binary RIMIO
  - check: 041/all-up.put-commits-on-the-quorum-or-is-refused
    clause: "5"
    seen: "Once the registry is lost a node counts itself alone as the replicas: W is 1, and one node answers 201 for what only it holds."
    since: 7a82d65
    reproduce: ./jbang cases/041_registry_outage.java --binary RIMIO
  - check: 041/one-down.get-what-was-answered
    clause: "5"
    seen: "What one node acknowledged without the registry is 404 on the others."
    since: 7a82d65
    reproduce: ./jbang cases/041_registry_outage.java --binary RIMIO
  - check: 041/one-down.put-commits-on-the-quorum-or-is-refused
    clause: "5"
    seen: "Once the registry is lost a node counts itself alone as the replicas: W is 1, and one node answers 201 for what only it holds."
    since: 7a82d65
    reproduce: ./jbang cases/041_registry_outage.java --binary RIMIO
  - check: 041/one-left.delete-is-refused
    clause: "5"
    seen: "One node of three answers success for every write once the registry is lost."
    since: 7a82d65
    reproduce: ./jbang cases/041_registry_outage.java --binary RIMIO
  - check: 041/one-left.overwrite-is-refused
    clause: "5"
    seen: "One node of three answers success for every write once the registry is lost."
    since: 7a82d65
    reproduce: ./jbang cases/041_registry_outage.java --binary RIMIO
  - check: 041/one-left.put-is-refused
    clause: "5"
    seen: "One node of three answers success for every write once the registry is lost."
    since: 7a82d65
    reproduce: ./jbang cases/041_registry_outage.java --binary RIMIO
  - check: 041/restart.every-node-lists-all-healthy-within-60s
    clause: "54"
    seen: "A node that lost its registry never connects again: it lists itself alone until it is restarted."
    since: 7a82d65
    reproduce: ./jbang cases/041_registry_outage.java --binary RIMIO
  - check: 042/period.all-is-there-within-95s
    clause: "18"
    seen: "There is no background repair: a lagging replica stays behind for ever."
    since: 7a82d65
    reproduce: ./jbang cases/042_repair_period.java --binary RIMIO --slow
  - check: 042/period.deleted-blob-is-a-tombstone
    clause: "18"
    seen: "There is no background repair: a lagging replica stays behind for ever."
    since: 7a82d65
    reproduce: ./jbang cases/042_repair_period.java --binary RIMIO --slow
  - check: 042/period.new-blob-is-there
    clause: "18"
    seen: "There is no background repair: a lagging replica stays behind for ever."
    since: 7a82d65
    reproduce: ./jbang cases/042_repair_period.java --binary RIMIO --slow
  - check: 042/period.overwritten-blob-is-the-new-one
    clause: "18"
    seen: "There is no background repair: a lagging replica stays behind for ever."
    since: 7a82d65
    reproduce: ./jbang cases/042_repair_period.java --binary RIMIO --slow
  - check: 043/fenced.get-deleted-is-410
    clause: "46"
    seen: "A resumed first replica answers from its own disk: the deleted object is back."
    since: 7a82d65
    reproduce: ./jbang cases/043_write_gate_and_fencing.java --binary RIMIO --include-rfc0008
  - check: 043/fenced.get-is-what-others-wrote
    clause: "46"
    seen: "A resumed first replica answers from its own disk: the overwritten value is stale."
    since: 7a82d65
    reproduce: ./jbang cases/043_write_gate_and_fencing.java --binary RIMIO --include-rfc0008
  - check: 043/fenced.put-builds-on-their-generation
    clause: "46"
    seen: "A resumed first replica writes the next generation of its own stale head, so that two acknowledged writes have the same one."
    since: 7a82d65
    reproduce: ./jbang cases/043_write_gate_and_fencing.java --binary RIMIO --include-rfc0008
  - check: 043/gate-closed.delete-says-so
    clause: "47"
    seen: "The word ClusterWriteDisabled is never said; a node whose record has expired no longer counts, and writes are acknowledged by fewer than min_write_replicas."
    since: 7a82d65
    reproduce: ./jbang cases/043_write_gate_and_fencing.java --binary RIMIO --include-rfc0008
  - check: 043/gate-closed.overwrite-says-so
    clause: "47"
    seen: "The word ClusterWriteDisabled is never said; a node whose record has expired no longer counts, and writes are acknowledged by fewer than min_write_replicas."
    since: 7a82d65
    reproduce: ./jbang cases/043_write_gate_and_fencing.java --binary RIMIO --include-rfc0008
  - check: 043/gate-closed.put-says-so
    clause: "47"
    seen: "The word ClusterWriteDisabled is never said; a node whose record has expired no longer counts, and writes are acknowledged by fewer than min_write_replicas."
    since: 7a82d65
    reproduce: ./jbang cases/043_write_gate_and_fencing.java --binary RIMIO --include-rfc0008
  - check: 043/gate-closed.s3-put-says-so
    clause: "47"
    seen: "The word ClusterWriteDisabled is never said; a node whose record has expired no longer counts, and writes are acknowledged by fewer than min_write_replicas."
    since: 7a82d65
    reproduce: ./jbang cases/043_write_gate_and_fencing.java --binary RIMIO --include-rfc0008
  - check: 045/delete-repeat.other-node-makes-no-generation
    clause: "9"
    seen: "DELETE ignores its write id: each repeat adds a tombstone with the next generation."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was <3L>"
  - check: 045/delete-repeat.same-node-makes-no-generation
    clause: "9"
    seen: "DELETE ignores its write id: each repeat adds a tombstone with the next generation."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was <3L>"
  - check: 045/late-delete.other-node-keeps-the-newer-value
    clause: "9"
    seen: "DELETE ignores its write id: a repeat that comes late deletes a newer value."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"object deleted\"}"
  - check: 045/late-delete.other-node-makes-no-generation
    clause: "9"
    seen: "DELETE ignores its write id: a repeat that comes late deletes a newer value."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was <4L>"
  - check: 045/late-delete.same-node-keeps-the-newer-value
    clause: "9"
    seen: "DELETE ignores its write id: a repeat that comes late deletes a newer value."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"object deleted\"}"
  - check: 045/late-delete.same-node-makes-no-generation
    clause: "9"
    seen: "DELETE ignores its write id: a repeat that comes late deletes a newer value."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was <4L>"
  - check: 045/late-put.other-node-answers-200
    clause: "7"
    seen: "A write id is remembered by the node that coordinated the write alone: the same PUT through another node is done again, and undoes a newer value."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was <201>"
  - check: 045/late-put.other-node-keeps-the-newer-value
    clause: "7"
    seen: "A write id is remembered by the node that coordinated the write alone: the same PUT through another node is done again, and undoes a newer value."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was 300 bytes with sha256 {hex}…{text}"
  - check: 045/late-put.other-node-no-new-generation
    clause: "7"
    seen: "A write id is remembered by the node that coordinated the write alone: the same PUT through another node is done again, and undoes a newer value."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was <3L>"
  - check: 045/late-put.other-node-tells-its-own-generation
    clause: "7"
    seen: "A write id is remembered by the node that coordinated the write alone: the same PUT through another node is done again, and undoes a newer value."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was <3L>"
  - check: 045/put-repeat.other-node-answers-200
    clause: "7"
    seen: "A write id is remembered by the node that coordinated the write alone: the same PUT through another node is done again."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was <201>"
  - check: 045/put-repeat.other-node-no-new-generation
    clause: "7"
    seen: "A write id is remembered by the node that coordinated the write alone: the same PUT through another node is done again."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was <2L>"
  - check: 045/put-repeat.other-node-same-generation
    clause: "7"
    seen: "A write id is remembered by the node that coordinated the write alone: the same PUT through another node is done again."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was <2L>"
  - check: 045/put-repeat.other-node-says-replay
    clause: "7"
    seen: "A write id is remembered by the node that coordinated the write alone: the same PUT through another node is done again."
    since: 7a82d65
    reproduce: ./jbang cases/045_write_ids.java --binary RIMIO
    got: "was <false>"
  - check: 049/death.put-of-its-slots-503
    clause: "4"
    seen: "A coordinator that is no replica of the slot counts itself: the write is acknowledged with committed_replicas 3 though only two replicas have it."
    since: 7a82d65
    reproduce: ./jbang cases/049_placement_of_slots.java --binary RIMIO
    got: "was <201>"
  - check: 050/by-seeds.serves
    clause: "49"
    seen: "A node that starts by seeds exits with 1: Bootstrap state is missing."
    since: 7a82d65
    reproduce: ./jbang cases/050_embedded_seeds.java --binary RIMIO
    got: "was \"exit 1\""
  - check: 050/own-seed.serves
    clause: "49"
    seen: "A node whose only seed is itself tries for 10 s to join itself, and exits with 1."
    since: 7a82d65
    reproduce: ./jbang cases/050_embedded_seeds.java --binary RIMIO
    got: "was \"exit 1\""
  - check: 051/resumed.refused-changes-keep-the-body
    clause: "6"
    seen: "A PUT or DELETE that was never answered, since two nodes were paused, is kept by the node that was asked, and stays."
    since: 7a82d65
    reproduce: ./jbang cases/051_paused_majority.java --binary RIMIO
  - check: 051/resumed.refused-put-is-404
    clause: "6"
    seen: "A PUT that was never answered, since two nodes were paused, is kept by the node that was asked, and spreads."
    since: 7a82d65
    reproduce: ./jbang cases/051_paused_majority.java --binary RIMIO
  - check: 051/two-paused.delete-503-in-time
    clause: "4"
    seen: "With two of three nodes paused a write is not refused: it waits for them, and nothing is answered within 12 s."
    since: 7a82d65
    reproduce: ./jbang cases/051_paused_majority.java --binary RIMIO
  - check: 051/two-paused.get-is-right-or-503-in-time
    clause: "6"
    seen: "While two nodes are paused, writes that are never answered are read at once on the node that was asked."
    since: 7a82d65
    reproduce: ./jbang cases/051_paused_majority.java --binary RIMIO
  - check: 051/two-paused.get-refused-is-no-value-in-time
    clause: "6"
    seen: "While two nodes are paused, writes that are never answered are read at once on the node that was asked."
    since: 7a82d65
    reproduce: ./jbang cases/051_paused_majority.java --binary RIMIO
  - check: 051/two-paused.overwrite-503-in-time
    clause: "4"
    seen: "With two of three nodes paused a write is not refused: it waits for them, and nothing is answered within 12 s."
    since: 7a82d65
    reproduce: ./jbang cases/051_paused_majority.java --binary RIMIO
  - check: 051/two-paused.put-503-in-time
    clause: "4"
    seen: "With two of three nodes paused a write is not refused: it waits for them, and nothing is answered within 12 s."
    since: 7a82d65
    reproduce: ./jbang cases/051_paused_majority.java --binary RIMIO
  - check: 052/history.is-linearizable
    clause: "1"
    seen: "While nodes are killed, paused and started, no order of the operations explains the answers: deleted values return, and nodes tell different things."
    since: 7a82d65
    reproduce: ./jbang cases/052_one_register.java --binary RIMIO
    sometimes: true
  - check: 052/one-paused.clients-are-served
    clause: "4"
    seen: "A node that is paused holds up every write that it has a part in: clients that wait for one are served no more."
    since: 7a82d65
    reproduce: ./jbang cases/052_one_register.java --binary RIMIO
    sometimes: true
  - check: 052/refused.is-never-read
    clause: "6"
    seen: "A write refused with 503 for want of a quorum stays on the node that refused it, and is read there."
    since: 7a82d65
    reproduce: ./jbang cases/052_one_register.java --binary RIMIO
    sometimes: true
  - check: 052/settled.nodes-agree
    clause: "17"
    seen: "When all nodes are back and nobody writes, they tell different values of one path, and go on to."
    since: 7a82d65
    reproduce: ./jbang cases/052_one_register.java --binary RIMIO
    sometimes: true
  - check: 053/checksum-crc32.etag-is-that-of-the-body
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was \"\\\"{hex}\\\"\""
  - check: 053/checksum-crc32.reads-back-verified
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was 1295 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 053/checksum-crc32.stores-the-body-as-it-is
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was 1295 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 053/checksum-crc32c.etag-is-that-of-the-body
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was \"\\\"{hex}\\\"\""
  - check: 053/checksum-crc32c.reads-back-verified
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was 1296 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 053/checksum-crc32c.stores-the-body-as-it-is
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was 1296 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 053/checksum-crc64nvme.stores-the-body-as-it-is
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was 181 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 053/checksum-sha1.etag-is-that-of-the-body
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was \"\\\"{hex}\\\"\""
  - check: 053/checksum-sha1.reads-back-verified
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was 1314 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 053/checksum-sha1.stores-the-body-as-it-is
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was 1314 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 053/checksum-sha256.etag-is-that-of-the-body
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was \"\\\"{hex}\\\"\""
  - check: 053/checksum-sha256.reads-back-verified
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was 1332 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 053/checksum-sha256.stores-the-body-as-it-is
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was 1332 bytes with sha256 {hex}…{text};chunk-signature={hex}"
  - check: 053/damaged-header.changes-nothing
    clause: "39"
    seen: "No checksum is looked at: a body that does not have it is stored."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was 40 bytes with sha256 {hex}…{text}"
  - check: 053/damaged-header.is-refused
    clause: "38"
    seen: "No checksum is looked at: a body that does not have it is stored."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was \"200 \""
  - check: 053/damaged-trailer.changes-nothing
    clause: "39"
    seen: "No checksum is looked at: a body that does not have it is stored."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was 50 bytes with sha256 {hex}…{text}"
  - check: 053/damaged-trailer.is-refused
    clause: "38"
    seen: "No checksum is looked at: a body that does not have it is stored."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was \"200 \""
  - check: 053/size-limit.answers-200
    clause: "55"
    seen: "The chunk framing of the AWS SDK for Java counts towards the limit: 2 MiB are refused, and the connection is closed before the SDK has sent them."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: ["was <413>", "was <0>"]
  - check: 053/size-limit.etag-is-that-of-the-body
    clause: "55"
    seen: "The chunk framing of the AWS SDK for Java counts towards the limit: 2 MiB are refused, and the connection is closed before the SDK has sent them."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was null"
  - check: 053/size-limit.reads-back-verified
    clause: "55"
    seen: "The chunk framing of the AWS SDK for Java counts towards the limit: 2 MiB are refused, and the connection is closed before the SDK has sent them."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was null"
  - check: 053/size-limit.stores-the-body-as-it-is
    clause: "55"
    seen: "The chunk framing of the AWS SDK for Java counts towards the limit: 2 MiB are refused, and the connection is closed before the SDK has sent them."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was {number} bytes with sha256 {hex}…{text}{\"error\":\"object not found\"}"
  - check: 053/size.etag-is-that-of-the-body
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
    got: "was \"\\\"{hex}\\\"\""
  - check: 053/size.reads-back-verified
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
  - check: 053/size.stores-the-body-as-it-is
    clause: "38"
    seen: "An upload of the AWS SDK for Java is stored with its chunk framing, and read back so: 100 bytes become 394. One of boto3 has none over http, and is whole."
    since: 7a82d65
    reproduce: ./jbang cases/053_s3_sdk_uploads.java --binary RIMIO
  - check: 055/damaged-there.repair-is-right
    clause: "19"
    seen: "Repair trusts a part file of any content and fetches only a missing one."
    got: 'was "1: first or what nobody wrote"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/damaged-there.repeat-is-right
    clause: "7"
    seen: "A write id is remembered by the node that coordinated the write alone: the same PUT through another node is done again."
    got: 'was "201 g2: first"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/deleted.repair-is-right
    clause: "20"
    seen: "Repair counts every path it looked at, also those that were equal."
    got: 'was "1: 410"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/deleted.repeat-is-right
    clause: "7"
    seen: "A write id is remembered by the node that coordinated the write alone: repeated through another one, the PUT brings the deleted value back."
    got: 'was "201 g3: first"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/newer-elsewhere.delete-is-right
    clause: "1"
    seen: "A DELETE through a node that missed writes is acknowledged, and has no effect on the others, which have a higher generation."
    got: 'was "204: newer or 410"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/newer-elsewhere.get-is-right
    clause: "3"
    seen: "A node that missed writes answers reads from its own disk."
    got: 'was "newer or first"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/newer-elsewhere.list-is-right
    clause: "14"
    seen: "A node that missed writes lists what is on its own disk."
    got: 'was "g1 first"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/newer-elsewhere.other-body-is-right
    clause: "8"
    seen: "A PUT through a node that missed writes is acknowledged, and lost on the others, which have a higher generation."
    got: 'was "201 g2: newer or now"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/newer-elsewhere.put-is-right
    clause: "1"
    seen: "A node that missed writes takes the next generation of its own: the write is acknowledged, and lost on the others, which have a higher one."
    got: 'was "201 g2: newer or now"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/newer-elsewhere.repeat-is-right
    clause: "7"
    seen: "A write id is remembered by the node that coordinated the write alone: the same PUT through one that missed writes is done again there."
    got: 'was "201 g2: newer or first"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/older-elsewhere.get-is-right
    clause: "3"
    seen: "A node that missed writes answers reads from its own disk."
    got: 'was "newer or first"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/older-elsewhere.other-body-is-right
    clause: "3"
    seen: "A node that missed writes answers reads from its own disk."
    got: 'was "200 g1 with the etag of another body: newer or first"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/older-elsewhere.repair-is-right
    clause: "20"
    seen: "Repair from a node that is behind counts what it did not change; that node answers reads from its own disk."
    got: 'was "1: newer or first"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/older-elsewhere.repeat-is-right
    clause: "3"
    seen: "A node that missed writes answers reads from its own disk."
    got: 'was "200 g1: newer or first"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/only-on-one-peer.repeat-is-right
    clause: "7"
    seen: "A write id is remembered by the node that coordinated the write alone: the same PUT through another node is done again."
    got: 'was "201 g2: first"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/refused-before.get-is-right
    clause: "6"
    seen: "A write answered 503 stays on the node that refused it: it is read there at once, and by the others, too."
    got: 'was "first"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 055/refused-before.repair-is-right
    clause: "6"
    seen: "Repair spreads a write that was answered 503."
    got: 'was "1: first"'
    since: 7a82d65
    reproduce: ./jbang cases/055_every_operation_in_every_state.java --binary RIMIO
  - check: 056/put.beside-repeat-is-right
    clause: "7"
    seen: "A PUT that is repeated through another node is done again, and takes the generation before that of the write beside it."
    got: 'was "201 g3"'
    since: 7a82d65
    reproduce: ./jbang cases/056_beside_a_write.java --binary RIMIO
    sometimes: true
    about: 0.2
  - check: 056/repeat.is-right
    clause: "7"
    seen: "A write id is remembered by the node that coordinated the write alone: the same PUT through another node is done again."
    got: 'was "201 g{number}"'
    since: 7a82d65
    reproduce: ./jbang cases/056_beside_a_write.java --binary RIMIO
  - check: 056/repeat.leaves-one-value
    clause: "17"
    seen: "A repeated PUT and a write beside it take the same generation: the nodes keep different bodies, or the repeated one wins on all."
    got: ['was "{text} or {text}"', 'was "first"']
    since: 7a82d65
    reproduce: ./jbang cases/056_beside_a_write.java --binary RIMIO
    sometimes: true
  - check: 061/missed.read-is-right
    clause: "3"
    seen: "A node that missed writes answers reads from its own disk."
    since: 7a82d65
    reproduce: ./jbang cases/061_random_requests_beside_kills.java --binary RIMIO
    sometimes: true
  - check: 062/back.get-is-right
    clause: "3"
    seen: "A node that missed writes answers reads from its own disk."
    got: ['was "first"', 'was "nothing"']
    since: 7a82d65
    reproduce: ./jbang cases/062_failing_peer.java --binary RIMIO
  - check: 062/back.refused-is-not-there
    clause: "6"
    seen: "A write answered 503 stays on the node that refused it: it is read there at once, and by the others, too."
    got: 'was "what was never written"'
    since: 7a82d65
    reproduce: ./jbang cases/062_failing_peer.java --binary RIMIO
  - check: 062/one-fails.get-unknown-is-404
    clause: "11"
    seen: "While one node answers errors, a path that was never written answers 500."
    got: "was <500>"
    since: 7a82d65
    reproduce: ./jbang cases/062_failing_peer.java --binary RIMIO
  - check: 063/late.list-is-complete
    clause: "15"
    seen: "After a start the list is empty until each slot is touched by another request."
    got: "was <[]>"
    since: 7a82d65
    reproduce: ./jbang cases/063_odd_registry.java --binary RIMIO
  - check: 067/half.get-is-whole-or-was-refused
    clause: "1"
    seen: "A PUT is answered 201 though the disk took only a part of its body, and GET at that node answers 500 from then on."
    got: 'was "status 500"'
    since: 7a82d65
    reproduce: ./jbang cases/067_full_disk.java --binary RIMIO
  - check: 069/repaired.tie-is-read
    clause: "17"
    seen: "Repair between two values of one generation takes the head of the source and keeps its own bytes, which are served under the other etag."
    since: 7a82d65
    reproduce: ./jbang cases/069_replicas_at_odds.java --binary RIMIO
    got: ['was "one"', 'was "other"']
  - check: 074/damaged-and-new.keeps-no-wrong-bytes
    clause: "19"
    seen: "A part that a node fetches for the first time is not checked: damaged bytes of a peer or the archive are kept and served."
    since: 7a82d65
    reproduce: ./jbang cases/074_every_read_in_trouble.java --binary RIMIO
    sometimes: true
    about: 0.75
  - check: 074/damaged-and-new.read-again-is-right
    clause: "28"
    seen: "A part that a node fetches for the first time is not checked: damaged bytes of a peer or the archive are kept and served."
    since: 7a82d65
    reproduce: ./jbang cases/074_every_read_in_trouble.java --binary RIMIO
    sometimes: true
    about: 0.75
  - check: 074/damaged-and-new.read-is-right
    clause: "28"
    seen: "A part that a node fetches for the first time is not checked: damaged bytes of a peer or the archive are kept and served."
    since: 7a82d65
    reproduce: ./jbang cases/074_every_read_in_trouble.java --binary RIMIO
    sometimes: true
    about: 0.75
  - check: 074/damaged-and-new.read-is-right-or-5xx
    clause: "23"
    seen: "A part that a node fetches for the first time is not checked: damaged bytes of a peer or the archive are kept and served."
    since: 7a82d65
    reproduce: ./jbang cases/074_every_read_in_trouble.java --binary RIMIO
    got: 'was "wrong bytes"'
    sometimes: true
    about: 0.75
  - check: 074/damaged-source.keeps-no-wrong-bytes
    clause: "19"
    seen: "Repair does not check a part that it fetches: damaged bytes of the source are stored, counted as repaired, and served from then on."
    since: 7a82d65
    reproduce: ./jbang cases/074_every_read_in_trouble.java --binary RIMIO
    sometimes: true
    about: 0.9
  - check: 074/damaged-source.repair-brings-all-later
    clause: "19"
    seen: "Repair trusts a part file of any content and fetches only a missing one."
    since: 7a82d65
    reproduce: ./jbang cases/074_every_read_in_trouble.java --binary RIMIO
    sometimes: true
    about: 0.9
  - check: 074/damaged-source.repair-tells-no-more-than-it-did
    clause: "20"
    seen: "Repair does not check a part that it fetches: damaged bytes of the source are stored, counted as repaired, and served from then on."
    since: 7a82d65
    reproduce: ./jbang cases/074_every_read_in_trouble.java --binary RIMIO
    sometimes: true
    about: 0.9
  - check: 074/damaged-source.repair-tells-what-it-missed
    clause: "20"
    seen: "Repair does not check a part that it fetches: damaged bytes of the source are stored, counted as repaired, and served from then on."
    since: 7a82d65
    reproduce: ./jbang cases/074_every_read_in_trouble.java --binary RIMIO
    sometimes: true
    about: 0.9
  - check: 074/peer-behind.read-again-is-right
    clause: "3"
    seen: "A node that has no head takes that of the first peer which has one, though it is older than the other peer's."
    since: 7a82d65
    reproduce: ./jbang cases/074_every_read_in_trouble.java --binary RIMIO
    sometimes: true
    about: 0.9
  - check: 074/peer-behind.read-is-right
    clause: "3"
    seen: "A node that has no head takes that of the first peer which has one, though it is older than the other peer's."
    since: 7a82d65
    reproduce: ./jbang cases/074_every_read_in_trouble.java --binary RIMIO
    sometimes: true
    about: 0.9
  - check: 074/peer-behind.read-is-right-or-5xx
    clause: "3"
    seen: "A node that has no head takes that of the first peer which has one, though it is older than the other peer's."
    since: 7a82d65
    reproduce: ./jbang cases/074_every_read_in_trouble.java --binary RIMIO
    sometimes: true
    about: 0.9
  - check: 074/peer-fails.read-is-right
    clause: "11"
    seen: "A node that has no head answers 500 when the first peer that it asks fails, though the other one has the value."
    since: 7a82d65
    reproduce: ./jbang cases/074_every_read_in_trouble.java --binary RIMIO
    got: 'was "5xx"'
    sometimes: true
    about: 0.9
  - check: 076/history.is-linearizable
    clause: "1"
    seen: "A node shows a write before it has replicated it, and each node reads its own head: a later read at another node gets the older value."
    since: 7a82d65
    reproduce: ./jbang cases/076_partitioned_node.java --binary RIMIO
    got: "was not: contradictory reads of {text}"
    sometimes: true
  - check: 077/history.is-linearizable
    clause: "1"
    seen: "Concurrent writes at two nodes share a generation, so replicas diverge or mix two bodies. A returning node serves old objects."
    since: 7a82d65
    kind: bug
    reproduce: ./jbang run_all.java 77 --binary RIMIO
    got:
      - "was not: contradictory {text}"
      - "was not: value never written of {text}"
      - "was not: resurrected delete of {text}"
    sometimes: true
  - check: 603/read-back.is-right
    clause: "3"
    seen: "The node that was killed under load answers reads from its own disk when it is back: versions from before its death."
    since: 7a82d65
    reproduce: ./jbang cases/603_mix_across_a_kill.java --binary RIMIO
