//! Price lists with their indexes and customer groups, and the costs of variants.

pub(crate) mod costs;
pub(crate) mod customer_groups;
pub(crate) mod price_index;
pub(crate) mod price_lists;
