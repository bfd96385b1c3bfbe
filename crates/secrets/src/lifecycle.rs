//! The restore rule of the services that store connections to providers.

use database::lifecycle::{Keep, Source};

/// Keeps a service's saved connections, so that a restore revives neither a replaced key nor a test key.
pub const fn keep_connections(subject: &'static str) -> Keep {
    Keep {
        subject,
        source: Source::SameShop,
        // Both services use this temporary table, so its rows name their schema.
        save: "CREATE TEMP TABLE IF NOT EXISTS former_connections (owner name, saved jsonb);
               DO $$ BEGIN IF to_regclass('connections') IS NOT NULL THEN
                   INSERT INTO former_connections SELECT current_schema, jsonb_agg(c) FROM connections c;
               END IF; END $$",
        merge: "SELECT format('The backup''s connection to %s is not restored, because the replaced shop had another or none', name)
                    FROM connections, former_connections WHERE owner = current_schema
                    AND NOT coalesce(saved, '[]') @> jsonb_build_array(jsonb_build_object('saved_at', saved_at));
                DELETE FROM connections USING former_connections WHERE owner = current_schema;
                INSERT INTO connections SELECT c.* FROM former_connections,
                    jsonb_populate_recordset(NULL::connections, saved) c WHERE owner = current_schema",
    }
}
