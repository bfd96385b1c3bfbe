DROP INDEX mails_of_order;
