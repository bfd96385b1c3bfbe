//! The minimum order value. It applies to shoppers' carts, and not to drafts and edits.

use cart_client::quotes::BelowMinimum;
use service::Error;

use super::Pricer;
use crate::pricing::shipping::tariff::AppTerms;

impl Pricer<'_> {
    /// Compares the minimum with the subtotal that the cart shows, so that neither added tax nor reverse charge changes
    /// the result at checkout. A currency without an exchange rate has no minimum. Apps' discounts do not count,
    /// because a shopper cannot remove them.
    pub fn below_minimum(&self) -> Result<Option<BelowMinimum>, Error> {
        let tariff = self.tariff(AppTerms::NONE);
        let minimum = tariff.shop.minimum_order_value.and_then(|it| tariff.rates.convert(it, tariff.currency));
        let Some(minimum) = minimum.filter(|_| self.cart().order_id.is_none()) else { return Ok(None) };
        let price = self.goods()?.breakdown;
        let mut of_apps = price.discounts.iter().filter(|it| it.app.is_some());
        let subtotal = of_apps.try_fold(price.subtotal, |sum, it| sum.plus(it.amount)).map_err(Error::internal)?;
        if subtotal.minor() >= minimum.minor() {
            return Ok(None);
        }
        Ok(Some(BelowMinimum { minimum, missing: minimum.minus(subtotal).map_err(Error::internal)? }))
    }

    /// Errors: 409 `below_minimum_order`.
    pub fn check_minimum(&self) -> Result<(), Error> {
        let Some(BelowMinimum { minimum, missing }) = self.below_minimum()? else { return Ok(()) };
        let message = format!("the minimum order value is {minimum}; add items worth {missing}");
        Err(Error::conflict("below_minimum_order", message))
    }
}
