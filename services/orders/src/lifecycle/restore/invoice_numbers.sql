-- Raises the counter of each series of invoices and credit notes to that of the replaced shop.

SELECT format('The series %s continues after number %s. Its documents from number %s on are not in the restored books',
        series, f.last_sequence, coalesce(s.last_sequence, 0) + 1)
    FROM former_series f LEFT JOIN invoice_series s USING (series)
    WHERE f.last_sequence > coalesce(s.last_sequence, 0) ORDER BY series;

INSERT INTO invoice_series AS s (series, last_sequence, last_issued_on)
    SELECT series, last_sequence, last_issued_on FROM former_series
    ON CONFLICT (series) DO UPDATE SET last_sequence = greatest(s.last_sequence, excluded.last_sequence),
        last_issued_on = greatest(s.last_issued_on, excluded.last_issued_on);
