//! The advertised terms of variants. They depend on tax rates and settings, so the cached `Product` cannot have them.

use cart_client::shipping::ShippingMethod;
use domain::{Money, ProductGroupId};
use gateway_core::offers::{advertised, backorder_date, taxed, taxes};
use graphql::{Context, Date, Decimal, ID, SimpleObject};
use service::Error;

use crate::catalogue::types::Product;
use crate::pricing::destinations::region;
use crate::pricing::estimate::Estimates;
use crate::scope::Scope;

/// The terms that the product feed states for a variant, and that its page should show.
#[derive(SimpleObject)]
pub struct ProductOffer {
    /// The variant's id.
    product_id: ID,
    /// The unit price with the tax that checkout adds, or charges instead of the seller's. Null if it does neither. In the
    /// US and Canada, prices are advertised without that tax.
    price_with_added_tax: Option<Money>,
    /// The rate of the tax that the variant's price includes, in percent: 0 where checkout adds tax, and null if no
    /// shipping zone serves the country.
    included_tax_percent: Option<Decimal>,
    /// The estimated shipping date: `Product.expectedOn` unless that is null or past, or else `Shop.backorderDays` from
    /// today. Null unless the variant is on backorder.
    backorder_date: Option<Date>,
    /// The cheapest method that delivers one unit, with its price for that unit in the variant's currency. Apps' rates are
    /// not considered. Null if there is none, or if the variant is not shipped.
    shipping: Option<ShippingMethod>,
}

/// Returns the offers of a product's variants, taxed in this country or else in the caller's.
pub async fn of_group(
    ctx: &Context<'_>,
    id: ProductGroupId,
    country: Option<String>,
) -> Result<Vec<ProductOffer>, Error> {
    let scope = Scope::of(ctx);
    let mut taxpayer = scope.visitor();
    if let Some(code) = country {
        taxpayer.market.country_code = Some(region(Some(&code))?.checked()?.to_string());
    }
    let variants = scope.loaders.variants(&scope.caller, id).await?;
    let products = variants.iter().map(|variant| taxed(&variant.0)).collect();
    let rates = taxes(&scope.clients, &taxpayer, products).await?;
    let shop = scope.shop()?;
    let estimates = if ctx.look_ahead().field("shipping").exists() {
        Some(Estimates::load(scope, taxpayer.market.country_code.as_deref()).await?)
    } else {
        None
    };
    let offer = |Product(variant): &Product| {
        let tax = rates.get(&taxed(variant)).copied().unwrap_or_default();
        ProductOffer {
            product_id: variant.id.into(),
            price_with_added_tax: advertised(variant.price, &tax),
            included_tax_percent: tax.percent.map(|percent| Decimal(percent.to_string())),
            backorder_date: backorder_date(variant, &shop),
            shipping: estimates
                .as_ref()
                .filter(|_| variant.requires_shipping)
                .and_then(|it| it.cheapest(variant, &tax)),
        }
    };
    Ok(variants.iter().map(offer).collect())
}
