DROP TABLE invoice_logos;
