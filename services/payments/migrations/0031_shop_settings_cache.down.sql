DROP FUNCTION cache_shop_mode CASCADE;
DROP TABLE shop_settings_cache;
