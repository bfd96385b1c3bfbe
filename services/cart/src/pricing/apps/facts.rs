//! The facts that checkout rules and discount apps get from other services. No I/O.

use std::collections::{BTreeSet, HashMap};

use apps::protocol::{Customer, Line, Named, Source};
use domain::{Market, ProductId, UserId};
use serde::Serialize;
use service::Error;

/// The buyer and the products of a purchase.
#[derive(Clone, Serialize)]
pub struct Subject {
    pub source: Source,
    pub user_id: Option<UserId>,
    pub email: Option<String>,
    /// Decides which products are on sale, and so in a category for sales.
    pub market: Market,
    pub product_ids: BTreeSet<ProductId>,
}

impl Subject {
    pub fn new(source: Source, market: Market, lines: &[Line], customer: Option<&Customer>) -> Subject {
        let (user_id, email) = customer.map_or((None, None), |it| (it.id, it.email.clone()));
        Subject { source, user_id, email, market, product_ids: lines.iter().filter_map(|it| it.product_id).collect() }
    }
}

/// The facts about a [`Subject`].
pub struct Facts {
    pub categories: HashMap<ProductId, Vec<Named>>,
    pub group: Option<Named>,
    pub tags: Result<Vec<String>, Error>,
}

impl Facts {
    /// Completes a request. Errors: 503 if the tags are unknown, because an app would take that for no tags.
    pub fn fill(&self, lines: &mut [Line], customer: Option<&mut Customer>) -> Result<(), Error> {
        for line in lines {
            line.categories =
                Some(line.product_id.and_then(|id| self.categories.get(&id)).cloned().unwrap_or_default());
        }
        if let Some(customer) = customer {
            (customer.group, customer.tags) = (self.group.clone(), Some(self.tags.clone()?));
        }
        Ok(())
    }
}
