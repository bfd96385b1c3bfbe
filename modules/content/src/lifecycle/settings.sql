-- Keeps a live shop live, a password page on and a removed demo removed. Other settings return to the backup's.

INSERT INTO shop_settings (latest) SELECT latest FROM former_settings ON CONFLICT DO NOTHING;

SELECT 'The shop stays live' FROM shop_settings s, former_settings f
    WHERE f.settings @> '{"live": true}' AND NOT s.settings @> '{"live": true}';

-- A process accepts only settings with a higher revision than it has.
UPDATE shop_settings s SET revision = greatest(s.revision, f.revision) + 1,
        settings = s.settings || coalesce((SELECT jsonb_object_agg(key, value) FROM jsonb_each(f.settings)
                                           WHERE key IN ('live', 'demo_removed') AND value = 'true'
                                              OR key = 'password_page' AND value @> '{"enabled": true}'), '{}')
    FROM former_settings f WHERE f.revision > s.revision OR f.settings <> s.settings;

SELECT 'Review these settings, which are back as they were in the backup: ' || string_agg(key, ', ' ORDER BY key)
    FROM shop_settings s, former_settings f, jsonb_object_keys(s.settings || f.settings) AS key
    WHERE s.settings -> key IS DISTINCT FROM f.settings -> key AND key NOT IN ('page_images', 'section_images')
    HAVING count(*) > 0;
