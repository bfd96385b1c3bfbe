DROP FUNCTION record_report_time, record_count_time CASCADE;
DROP TABLE stock_counts;
ALTER TABLE order_holds DROP COLUMN report_times, DROP COLUMN dated_version;
