DROP TABLE edit_holds;
