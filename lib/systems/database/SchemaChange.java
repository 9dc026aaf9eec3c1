package systems.database;

import java.util.List;
import search.Dice;

/**
 * Statements that change the schema of a table and leave its rows as they are. In them, {@code $table} and
 * {@code $index} stand for the table and its secondary index, and {@code $new} for an unused name.
 *
 * @param kind the name of the operation in summaries
 * @param indexed a condition that the index which it builds can answer; empty if it builds no new one
 */
record SchemaChange(String kind, List<Step> steps, String indexed) {
    static final String ANY_CODE = "code >= 0";

    /** A statement, and a condition that all rows meet after it; that may be empty. */
    record Step(String sql, String holds) {}

    /** Fills in the names, for the change of this number. */
    static String named(String sql, String table, int number) {
        return sql.replace("$index", "$table_index")
                .replace("$new", "$table_" + number)
                .replace("$table", table);
    }

    /** Draws a change of an index as often as one of the table. Half of the former let writers continue. */
    static SchemaChange draw(Dialect dialect, Dice dice) {
        boolean online = dice.chance(50);
        boolean ofIndex = dice.chance(50);
        return dice.oneOf(
                switch (dialect) {
                    case POSTGRESQL -> ofIndex ? postgresIndexes(online ? " concurrently" : "") : postgresTables();
                    case MYSQL ->
                        ofIndex
                                ? mysqlIndexes(online ? " algorithm = inplace lock = none" : " algorithm = copy")
                                : mysqlTables();
                });
    }

    static List<SchemaChange> postgresIndexes(String mode) {
        String drop = "drop index" + mode + " if exists $index";
        String create = "create index" + mode + " $index on $table ";
        return List.of(
                index(drop, create + "(code)", ANY_CODE),
                index(drop, "create unique index" + mode + " $index on $table (code)", ANY_CODE),
                index(drop, create + "(code desc) include (id)", ANY_CODE),
                index(drop, create + "(code) where code % 3 > 0", "code >= 0 and code % 3 > 0"),
                index(drop, create + "((code + id))", "code + id >= 0"),
                index(drop, create + "using hash (code)", "code in (select code + 0 from $table)"),
                index(drop, create + "using brin (code) with (pages_per_range = 1)", ANY_CODE),
                index(drop, create + "using gin ((array[code % 3]))", "array[code % 3] && '{0, 1, 2}'"),
                index(drop, create + "using gist (int8range(code, code + 1))", "int8range(code, code + 1) && '[0,)'"),
                index(drop, create + "using spgist (point(code, id))", "point(code, id) >> point(0, 0)"),
                of("rebuild-index", step("reindex index" + mode + " $index")),
                of("rebuild-index", step("reindex table" + mode + " $table")));
    }

    static List<SchemaChange> postgresTables() {
        return List.of(
                column(),
                generatedColumn("stored"),
                of("alter-column", alter("add $new float default random() + 1", "$new >= 1"), alter("drop $new")),
                of("retype-column", alter("alter code type int"), alter("alter code type bigint")),
                of("alter-constraint", alter("alter code drop not null"), alter("alter code set not null")),
                of(
                        "alter-constraint",
                        alter("add constraint $new check (code > 0) not valid"),
                        alter("validate constraint $new"),
                        alter("drop constraint $new")),
                constraint("unique (id, code)"),
                constraint("foreign key (id) references $table"),
                of("rewrite", step("vacuum full $table")),
                of("rewrite", alter("set (fillfactor = 50)"), step("cluster $table using $table_pkey")),
                of(
                        "alter-partitions",
                        step("create table $new (like $table) partition by range (id)"),
                        step("alter table $new attach partition $table for values from (0) to (maxvalue)"),
                        step("alter table $new detach partition $table")));
    }

    private static List<SchemaChange> mysqlIndexes(String mode) {
        String drop = "drop index $index on $table";
        return List.of(
                index(drop, "create index $index on $table (code)" + mode, ANY_CODE),
                index(drop, "create unique index $index on $table (code)" + mode, ANY_CODE),
                index(drop, "create index $index on $table (code desc, id)" + mode, ANY_CODE));
    }

    private static List<SchemaChange> mysqlTables() {
        return List.of(
                column(),
                generatedColumn("stored"),
                generatedColumn("virtual"),
                of("alter-column", alter("add $new int default 7 first", "$new = 7"), alter("drop $new, force")),
                of("retype-column", alter("modify code int not null"), alter("modify code bigint not null")),
                of("alter-constraint", alter("modify code bigint null"), alter("modify code bigint not null")),
                constraint("check (code > 0)"),
                constraint("unique (id, code)"),
                of("rewrite", alter("force, algorithm = inplace")),
                of("rewrite", alter("force, algorithm = copy")),
                of(
                        "alter-partitions",
                        alter("partition by hash (id) partitions 3"),
                        alter("coalesce partition 1"),
                        alter("remove partitioning")));
    }

    private static SchemaChange column() {
        return of(
                "alter-column",
                alter("add $new int not null default 7", "$new = 7"),
                alter("rename column $new to $new_renamed", "$new_renamed = 7"),
                alter("alter $new_renamed set default 8", "$new_renamed in (7, 8)"),
                alter("drop $new_renamed"));
    }

    private static SchemaChange generatedColumn(String storage) {
        return of(
                "alter-column",
                alter("add $new bigint generated always as (version + 1) " + storage, "$new = version + 1"),
                alter("drop $new"));
    }

    private static SchemaChange constraint(String definition) {
        return of("alter-constraint", alter("add constraint $new " + definition), alter("drop constraint $new"));
    }

    private static SchemaChange index(String drop, String create, String indexed) {
        return new SchemaChange("replace-index", List.of(step(drop), step(create)), indexed);
    }

    private static SchemaChange of(String kind, Step... steps) {
        return new SchemaChange(kind, List.of(steps), "");
    }

    private static Step step(String sql) {
        return new Step(sql, "");
    }

    private static Step alter(String action) {
        return alter(action, "");
    }

    private static Step alter(String action, String holds) {
        return new Step("alter table $table " + action, holds);
    }
}
