//! The implementation of [`StaffOrdersApi`]. The order is priced as a cart that is never stored.

use std::collections::HashMap;

use cart_client::CheckoutCart;
use cart_client::staff_orders::{EnteredItem, ManualDiscount, OrderTerms, PricedOrder, StaffOrdersApi};
use cart_client::taxes::Place;
use events::{
    CartId, Currency, DiscountId, DiscountTarget, DiscountValue, Market, Money, Percent, ProductId, StaffLine, UserId,
};
use pricing::Discount;
use products_client::MAX_PRICE_MINOR;
use service::{Caller, Error, async_methods, validate};
use uuid::Uuid;

use crate::carts::Carts;
use crate::carts::model::StoredCart;
use crate::catalogue::{CatalogueProduct, ProductDetails};
use crate::pricing::markets::ListPrices;
use crate::pricing::shipping::delivery::seller_place;

type Product = (CatalogueProduct, ProductDetails);

#[async_methods]
impl StaffOrdersApi for Carts {
    async fn price_order(
        &self,
        caller: &Caller,
        buyer: Option<UserId>,
        terms: OrderTerms,
    ) -> Result<PricedOrder, Error> {
        validate(&terms)?;
        let shop = self.config.shop.get();
        let ids: Vec<ProductId> = terms.items.iter().filter_map(|item| item.product_id).collect();
        let products = self.catalogue.on_sale(caller, &ids).await?;
        let prices = match self.pricing.price_lists.exist().await {
            true => Some(self.pricing.price_lists.prices(caller, self.market_of(&terms).await?, buyer, ids).await?),
            false => None,
        };
        let cart = cart_of(&terms, &products, prices.as_ref(), shop.currency)?;
        let discount = terms.discount.map(|entered| discount(entered, &cart)).transpose()?;
        let rules = self.pricing.current_rules().await?;
        let input = CheckoutCart {
            payment_method: String::new(),
            shipping_address: terms.shipping_address,
            billing_address: terms.billing_address,
            shipping_method_id: terms.shipping_method_id,
            expected_total: None,
            terms_version: None,
            note: None,
            newsletter_consent: false,
            language: None,
            gift_cards: Vec::new(),
            vat_id: None,
        };
        let seller = seller_place(&shop);
        let (zones, taxes, seller) = (&rules.zones, &rules.taxes, seller.as_ref());
        let mut snapshot =
            cart.snapshot(UserId(Uuid::nil()), input, zones, taxes, seller, &Vec::from_iter(&discount))?;
        for (line, item) in snapshot.lines.iter_mut().zip(&terms.items) {
            line.by_staff = Some(item.product_id.map_or(StaffLine::Custom, |_| StaffLine::Product));
            line.sku.take_if(|sku| sku.is_empty());
        }
        if let Some(prices) = prices {
            prices.record_in(&mut snapshot, shop.currency);
        }
        if let Some(breakdown) = &mut snapshot.breakdown {
            rules.translate(self.config.shop.get().foreign_language(caller.language), breakdown);
        }
        let methods = |place: Place| {
            rules.delivery(seller, &place).methods(snapshot.total.currency()).into_iter().cloned().collect()
        };
        Ok(PricedOrder {
            group_ids: snapshot.lines.iter().map(|line| cart.details.get(&line.product_id)?.group_id).collect(),
            shipping_methods: Place::of(&snapshot.shipping_address).map(methods).unwrap_or_default(),
            breakdown: pricing::breakdown_of(&snapshot).map_err(Error::internal)?,
            snapshot,
        })
    }
}

impl Carts {
    /// Returns the shipping country, with the currency of the amounts that staff entered, or else with its own.
    async fn market_of(&self, terms: &OrderTerms) -> Result<Market, Error> {
        let discount = terms.discount.as_ref().and_then(|discount| discount.amount);
        let entered = terms.items.iter().find_map(|item| item.unit_price).or(terms.shipping_price).or(discount);
        let market = Market { country_code: Some(terms.shipping_address.clone().tidy().country_code), currency: None };
        let currency = match entered {
            Some(amount) => amount.currency(),
            None => {
                self.pricing.nearest_market(market.clone()).await?.currency.unwrap_or(self.config.shop.get().currency)
            }
        };
        Ok(Market { currency: Some(currency), ..market })
    }
}

fn cart_of(
    terms: &OrderTerms,
    products: &HashMap<ProductId, Product>,
    prices: Option<&ListPrices>,
    currency: Currency,
) -> Result<StoredCart, Error> {
    let mut cart = StoredCart::new(CartId::new(), None, currency);
    for (at, item) in terms.items.iter().enumerate() {
        let field = format!("items[{at}]");
        let (mut product, details) = match item.product_id {
            Some(id) => listed_product(item, products.get(&id), &field)?,
            None => custom_product(item, &field)?,
        };
        if cart.details.insert(product.id, details).is_some() {
            return Err(Error::invalid(format!("{field}.product_id"), "duplicate", "list each product only once"));
        }
        if let Some(prices) = prices {
            product = prices.offer(&product, item.quantity);
        }
        if let Some(price) = item.unit_price {
            product.price = checked(price, product.price.currency(), format!("{field}.unit_price"))?;
        }
        cart.add(&product, item.quantity, &[])?;
    }
    if let Some(price) = terms.shipping_price {
        if !price.is_zero() && !cart.requires_shipping() {
            return Err(Error::invalid("shipping_price", "invalid", "no item of this order is shipped"));
        }
        cart.shipping_price = Some(checked(price, cart.cart.total.currency(), "shipping_price".to_owned())?);
    }
    Ok(cart)
}

fn listed_product(item: &EnteredItem, found: Option<&Product>, field: &str) -> Result<Product, Error> {
    let invalid = |code, message: &'static str| Error::invalid(format!("{field}.product_id"), code, message);
    if item.name.is_some() || item.tax_class.is_some() || item.requires_shipping.is_some() {
        return Err(invalid("invalid", "only a custom line has its own name, tax class and shipping setting"));
    }
    found.cloned().ok_or_else(|| invalid("not_found", "this product does not exist, or is not on sale"))
}

fn custom_product(item: &EnteredItem, field: &str) -> Result<Product, Error> {
    let missing =
        |name| Error::invalid(format!("{field}.{name}"), "required", "a custom line needs a name and a price");
    let product = CatalogueProduct {
        id: ProductId::new(),
        name: filled(item.name.as_deref()).ok_or_else(|| missing("name"))?,
        price: item.unit_price.ok_or_else(|| missing("unit_price"))?,
        sku: String::new(),
        image_url: None,
        version: 1,
        deleted: false,
    };
    let (tax_class, needs_no_shipping) = (filled(item.tax_class.as_deref()), item.requires_shipping == Some(false));
    Ok((product, ProductDetails { tax_class, needs_no_shipping, ..ProductDetails::default() }))
}

/// Returns the text as one line, unless it is blank.
fn filled(text: Option<&str>) -> Option<String> {
    let words = text?.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !word.is_empty());
    Some(words.collect::<Vec<_>>().join(" ")).filter(|line| !line.is_empty())
}

fn checked(price: Money, currency: Currency, field: String) -> Result<Money, Error> {
    if price.currency() == currency && (0..=MAX_PRICE_MINOR).contains(&price.minor()) {
        return Ok(price);
    }
    let most = Money::from_minor(MAX_PRICE_MINOR, currency).map_err(Error::internal)?;
    Err(Error::invalid(field, "out_of_range", format!("the price must be from {} to {most}", Money::zero(currency))))
}

/// A manual discount has the nil id, and no redemptions.
fn discount(entered: ManualDiscount, cart: &StoredCart) -> Result<Discount, Error> {
    let goods = cart.gift_card_items().try_fold(cart.cart.total, |rest, item| rest.minus(item.line_total));
    let items_total = goods.map_err(Error::internal)?;
    if items_total.is_zero() && !cart.cart.total.is_zero() {
        return Err(Error::invalid("discount", "invalid", "gift cards cannot be discounted"));
    }
    let fits = |amount: Money| {
        amount.currency() == items_total.currency() && (1..=items_total.minor()).contains(&amount.minor())
    };
    let value = match (entered.percent, entered.amount) {
        (Some(percent), None) if percent != Percent::ZERO => DiscountValue::Percent(percent),
        (None, Some(amount)) if fits(amount) => DiscountValue::Amount(amount),
        _ => {
            let message = format!("give either a percentage or an amount up to {items_total}, above zero");
            return Err(Error::invalid("discount", "invalid", message));
        }
    };
    Ok(Discount {
        id: DiscountId(Uuid::nil()),
        name: filled(entered.name.as_deref()),
        code: None,
        target: DiscountTarget::Order,
        value,
        priority: 0,
        combinable: true,
        selection: None,
        min_subtotal: None,
        min_quantity: None,
        buy_x_get_y: None,
    })
}
