-- Describes the current schema in Markdown. $1 has the names of its migrations, and $2 their scripts.
WITH tables AS (
    SELECT oid, relname AS name, format('[%s](#%s%1$s)', relname, current_schema) AS link
    FROM pg_class WHERE relnamespace = current_schema::text::regnamespace AND relkind IN ('r', 'p') AND NOT relispartition
), columns AS (
    SELECT attrelid AS oid, string_agg(format(E'| `%s` | %s | %s | %s |\n', attname,
        format_type(atttypid, atttypmod) || CASE WHEN attnotnull THEN ', not null' ELSE '' END,
        CASE WHEN attidentity <> '' THEN 'identity' WHEN attgenerated <> '' THEN 'generated'
             ELSE '`' || replace(pg_get_expr(adbin, adrelid, true), '|', '\|') || '`' END,
        regexp_replace(col_description(attrelid, attnum), '[|<*]', '\\\&', 'g')), '' ORDER BY attnum) AS text
    FROM pg_attribute LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
    WHERE attrelid IN (SELECT oid FROM tables) AND attnum > 0 AND NOT attisdropped GROUP BY attrelid
), rules (oid, rank, name, definition) AS (
    -- Only PostgreSQL 18 and later list NOT NULL here.
    SELECT conrelid, strpos('puxfc', contype::text), conname, pg_get_constraintdef(oid, true) FROM pg_constraint WHERE contype <> 'n'
    UNION ALL
    SELECT indrelid, 2, relname, 'UNIQUE INDEX ' || substring(pg_get_indexdef(indexrelid, 0, true) FROM ' USING \w+ (.*)')
    FROM pg_index JOIN pg_class ON oid = indexrelid
    WHERE indisunique AND NOT EXISTS (SELECT FROM pg_constraint WHERE (conrelid, conindid) = (indrelid, indexrelid))
), definitions AS (
    SELECT upper(found[1]) AS kind, found[2] AS name, max(migration COLLATE "C") AS migration
    FROM unnest($1::text[], $2::text[]) AS m (migration, script),
         regexp_matches(script, 'CREATE (?:OR REPLACE |CONSTRAINT )?(TRIGGER|FUNCTION) (\w+)', 'gi') AS found
    GROUP BY 1, 2
), triggers AS (
    SELECT string_agg(format(E'| %s | `%s` (%s) | `%s` | `%s` (%s) |\n', link,
        tgname, (SELECT migration FROM definitions WHERE (kind, name) = ('TRIGGER', tgname)),
        replace(parts[1] || parts[2], '|', '\|'),
        parts[3], (SELECT migration FROM definitions WHERE (kind, name) = ('FUNCTION', tgfoid::regproc::text))),
        '' ORDER BY tables.name, tgname) AS text
    FROM pg_trigger t JOIN tables ON tables.oid = tgrelid,
         regexp_match(pg_get_triggerdef(t.oid, true), 'TRIGGER \w+ (.*) ON .*( FOR EACH .*) EXECUTE FUNCTION (.*)') AS parts
    WHERE NOT tgisinternal
)
SELECT concat(
    format(E'\n## %s\n\nTables: %s.\n', current_schema, string_agg(link, ', ' ORDER BY name)),
    format(E'\n### Triggers in %s\n\n', current_schema)
        || E'| Table | Trigger (last defined in) | Event | Function (last defined in) |\n|---|---|---|---|\n' || (SELECT text FROM triggers),
    string_agg(concat(
        format(E'\n### %s.%s\n', current_schema, name),
        E'\nComment: ' || regexp_replace(obj_description(oid, 'pg_class'), '[<*]', '\\\&', 'g') || E'\n',
        E'\nPartitioned by `' || pg_get_partkeydef(oid) || E'`.\n',
        E'\n| Column | Type | Default | Comment |\n|---|---|---|---|\n', columns.text,
        (SELECT E'\n' || string_agg(format(E'- `%s`: `%s`\n', r.name, regexp_replace(definition, '\s+', ' ', 'g')), '' ORDER BY rank, r.name)
         FROM rules r WHERE r.oid = tables.oid)
    ), '' ORDER BY name))
FROM tables JOIN columns USING (oid)
