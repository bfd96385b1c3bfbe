DROP TABLE missing_paths, visit_orders, visits;
