CREATE TABLE invoice_logos (
    url    text    PRIMARY KEY,
    width  integer NOT NULL CHECK (width > 0),
    height integer NOT NULL CHECK (height > 0),
    pixels bytea   NOT NULL
);
COMMENT ON TABLE invoice_logos IS 'copies of the logos that invoices name, because products deletes an image that the shop no longer uses';
COMMENT ON COLUMN invoice_logos.pixels IS 'rows of 8-bit RGB, compressed with zlib';
