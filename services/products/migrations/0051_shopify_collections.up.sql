CREATE TABLE imported_members (
    category_id uuid NOT NULL,
    group_id    uuid NOT NULL,
    PRIMARY KEY (category_id, group_id)
);
COMMENT ON TABLE imported_members IS 'The products that each collection had at the last fetch from Shopify';
CREATE INDEX imported_members_by_group ON imported_members (group_id);

CREATE TABLE old_variant_ids (
    id         text COLLATE "C" PRIMARY KEY,
    product_id uuid NOT NULL
);
COMMENT ON TABLE old_variant_ids IS 'The ids that variants had in Shopify, for links with ?variant=';
