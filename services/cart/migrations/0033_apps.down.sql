DROP TABLE app_calls, apps;
