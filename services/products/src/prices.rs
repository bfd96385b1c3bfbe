//! Price lists with their indexes and customer groups, the costs of variants, and the audit of prices.

pub(crate) mod audit;
pub(crate) mod costs;
pub(crate) mod customer_groups;
pub(crate) mod price_index;
pub(crate) mod price_lists;
