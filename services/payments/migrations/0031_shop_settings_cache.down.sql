DROP TABLE shop_settings_cache;
