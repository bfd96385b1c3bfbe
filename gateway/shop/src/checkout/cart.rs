//! GraphQL types, queries and mutations for carts.

use std::sync::Arc;

use admin_api::problems::CheckoutStep;
use cart_client::markets::{CountryMarket, MarketChoice, MarketsApi};
use cart_client::metadata::{CartMetadataApi, CreateCart};
use cart_client::quotes::{BelowMinimum, CartPrice, CodeStatus};
use cart_client::{AddItem, CartApi, SendTo, UpdateItem};
use domain::{CartId, CartItemId, MetadataChange, MetadataItem, Money};
use gateway_core::errors::{fault, found, or_null};
use gateway_core::scalars::id_of;
use gateway_macros::mutations;
use graphql::{ComplexObject, Context, ID, Object, Result, SimpleObject};
use service::{Caller, Error, Found};

use crate::catalogue::product_inputs::{self, LineDetail};
use crate::catalogue::types::Product;
use crate::integrations::metadata;
use crate::pricing::prices::AppliedDiscount;
use crate::pricing::quote_address::{QuoteAddressInput, send_to};
use crate::pricing::quotes::{Charges, ShippingOption};
use crate::scope::Scope;

/// A shopping cart with its line items.
#[derive(Debug, SimpleObject)]
#[graphql(complex)]
pub struct Cart(#[graphql(flatten)] pub cart_client::Cart);

#[ComplexObject]
impl Cart {
    /// The line items, in the order in which they were first added.
    fn items(&self) -> Vec<CartItem<'_>> {
        self.0.items.iter().map(|item| CartItem(item, self.0.id)).collect()
    }

    /// The country whose prices the cart has; null if the shopper has chosen none.
    fn country_code(&self) -> Option<&str> {
        self.0.market.country_code.as_deref()
    }

    /// The cart's currency, as an ISO 4217 code.
    fn currency_code(&self) -> &str {
        self.0.total.currency().code()
    }

    /// Private metadata, sorted by key (ORDERS_READ).
    #[graphql(complexity = "5 + child_complexity")]
    async fn private_metadata(&self, ctx: &Context<'_>) -> Option<Vec<MetadataItem>> {
        let scope = Scope::of(ctx);
        let lists = or_null(ctx, scope.loaders.private_cart_metadata(&scope.caller, self.0.id).await)?;
        Some(metadata::items(&lists.entries))
    }

    /// The sum of the product and order discounts.
    #[graphql(complexity = "5 + child_complexity")]
    async fn discount_total(&self, ctx: &Context<'_>) -> Result<Money> {
        Ok(self.price(ctx).await?.discount_total)
    }

    /// The sum of the line totals after discounts, without shipping or added tax.
    #[graphql(complexity = "5 + child_complexity")]
    async fn subtotal(&self, ctx: &Context<'_>) -> Result<Money> {
        Ok(self.price(ctx).await?.subtotal)
    }

    /// Null unless `subtotal` is below the shop's minimum order value. Checkout then fails with BELOW_MINIMUM_ORDER.
    #[graphql(complexity = "5 + child_complexity")]
    async fn below_minimum(&self, ctx: &Context<'_>) -> Result<Option<BelowMinimum>> {
        Ok(self.price(ctx).await?.below_minimum)
    }

    /// The product and order discounts, in the order in which they apply. Shipping discounts are in `charges`.
    #[graphql(complexity = "5 + 2 * child_complexity")]
    async fn discounts(&self, ctx: &Context<'_>) -> Result<Vec<AppliedDiscount>> {
        Ok(self.price(ctx).await?.discounts.iter().cloned().map(AppliedDiscount::from).collect())
    }

    /// The discount codes on the cart, in the order in which they were entered; at most 5.
    #[graphql(complexity = "5 + 2 * child_complexity")]
    async fn discount_codes(&self, ctx: &Context<'_>) -> Result<Vec<CodeStatus>> {
        Ok(self.price(ctx).await?.discount_codes.clone())
    }

    /// Whether any line item is shipped; true for an empty cart. If false, the cart has no shipping cost.
    #[graphql(complexity = 5)]
    async fn requires_shipping(&self, ctx: &Context<'_>) -> Result<bool> {
        Ok(self.price(ctx).await?.requires_shipping)
    }

    /// Discounts, shipping, tax and total for delivering this cart to an address. Null if the shop does not ship to the
    /// country, or if the shipping method is unavailable. Null with the error TAX_UNAVAILABLE if the tax app fails. Tax
    /// rates may depend on each part of the address.
    #[graphql(complexity = "5 + child_complexity")]
    #[allow(clippy::too_many_arguments, reason = "they are the arguments of the GraphQL field")]
    async fn charges(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "ISO 3166-1 alpha-2 country code, e.g. DE. Required without `address`.")] country_code: Option<
            String,
        >,
        #[graphql(desc = "The state or province, up to 100 characters.")] region_code: Option<String>,
        #[graphql(desc = "The postal code, up to 20 characters.")] postal_code: Option<String>,
        #[graphql(desc = "The city, up to 100 characters.")] city: Option<String>,
        #[graphql(desc = "The whole address, instead of its parts.")] address: Option<QuoteAddressInput>,
        #[graphql(desc = "The shipping method; by default the zone's default method.")] shipping_method_id: Option<ID>,
        #[graphql(desc = "The billing address, if it differs. It decides the tax on products that are not shipped.")]
        billing_address: Option<QuoteAddressInput>,
    ) -> Result<Option<Charges>> {
        let scope = Scope::of(ctx);
        let shipping_method_id =
            shipping_method_id.map(|id| id_of(&id, "shipping_method_id")).transpose().map_err(fault)?;
        let billing = billing_address.clone().map(|it| send_to(None, None, None, None, Some(it))?.place());
        let billing = billing.transpose().map_err(fault)?;
        let address = address.or(billing_address.filter(|_| country_code.is_none()));
        let to = SendTo {
            shipping_method_id,
            ..send_to(country_code, region_code, postal_code, city, address).map_err(fault)?.billed_to(billing)
        };
        let quote = scope.loaders.quote(&scope.caller, self.0.id, to).await;
        Ok(or_null(ctx, quote).flatten().map(|quote| Charges { quote, cart_total: self.0.total }))
    }

    /// The shipping methods for an address with their prices for this cart: the default first, and the rates of apps
    /// last. A country without a zone has only pickup methods. Empty if nothing is shipped. A method is left out if
    /// its regions or postal codes do not cover the address, or if an app hides it.
    #[graphql(complexity = "50 + 5 * child_complexity")]
    async fn shipping_options(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "ISO 3166-1 alpha-2 country code, e.g. DE. Required without `address`.")] country_code: Option<
            String,
        >,
        #[graphql(desc = "The state or province, up to 100 characters.")] region_code: Option<String>,
        #[graphql(desc = "The postal code, up to 20 characters.")] postal_code: Option<String>,
        #[graphql(desc = "The city, up to 100 characters.")] city: Option<String>,
        #[graphql(desc = "The whole address, instead of its parts.")] address: Option<QuoteAddressInput>,
    ) -> Result<Vec<ShippingOption>> {
        let scope = Scope::of(ctx);
        let to = send_to(country_code, region_code, postal_code, city, address).map_err(fault)?;
        let options = scope.loaders.shipping_options(&scope.caller, self.0.id, to).await.map_err(fault)?;
        Ok(options.into_iter().map(ShippingOption::from).collect())
    }
}

impl Cart {
    async fn price(&self, ctx: &Context<'_>) -> Result<Arc<CartPrice>> {
        let scope = Scope::of(ctx);
        let price = scope.loaders.cart_price(&scope.caller, self.0.id).await.map_err(fault)?;
        price.ok_or_else(|| fault(Error::not_found("cart_not_found", "cart not found")))
    }
}

/// A line item of a cart.
#[derive(SimpleObject)]
#[graphql(complex)]
pub struct CartItem<'a>(#[graphql(flatten)] &'a cart_client::CartItem, CartId);

#[ComplexObject]
impl CartItem<'_> {
    /// The product; null if it is no longer in the catalogue.
    async fn product(&self, ctx: &Context<'_>) -> Result<Option<Product>> {
        let scope = Scope::of(ctx);
        Ok(or_null(ctx, scope.loaders.product(&scope.caller, self.0.product_id).await).flatten())
    }

    /// The product's name, in the language of the Prost-Language header if it is translated.
    async fn name(&self, ctx: &Context<'_>) -> String {
        let scope = Scope::of(ctx);
        let is_foreign =
            scope.caller.language.is_some_and(|it| scope.shop().map_or(true, |shop| it != shop.language(None)));
        // The cart stays readable while the catalogue is not.
        if is_foreign && let Ok(Some(product)) = scope.loaders.product(&scope.caller, self.0.product_id).await {
            return product.0.name.clone();
        }
        self.0.name.clone()
    }

    /// Private metadata, sorted by key (ORDERS_READ).
    #[graphql(complexity = "5 + child_complexity")]
    async fn private_metadata(&self, ctx: &Context<'_>) -> Option<Vec<MetadataItem>> {
        let scope = Scope::of(ctx);
        let lists = or_null(ctx, scope.loaders.private_cart_metadata(&scope.caller, self.1).await)?;
        Some(lists.line(self.0.line_key()).map(metadata::items).unwrap_or_default())
    }

    /// The public metadata for display: first the product's inputs, with translated labels, and then the other entries.
    async fn details(&self, ctx: &Context<'_>) -> graphql::Result<Vec<LineDetail>> {
        let (scope, mut inputs) = (Scope::of(ctx), self.0.inputs.clone());
        if !inputs.is_empty()
            && let Ok(Some(product)) = scope.loaders.product(&scope.caller, self.0.product_id).await
        {
            domain::LineInput::translate(&mut inputs, &product.0.rules.inputs);
        }
        Ok(product_inputs::details(
            &inputs,
            &self.0.metadata,
            scope.shop().map_err(fault)?.language(scope.caller.language),
        ))
    }

    /// False if the product's inputs have changed and refuse the metadata. Checkout then fails with ITEM_INPUTS_CHANGED.
    async fn inputs_valid(&self, ctx: &Context<'_>) -> bool {
        let scope = Scope::of(ctx);
        let product = scope.loaders.product(&scope.caller, self.0.product_id).await.ok().flatten();
        product.is_none_or(|product| {
            cart_client::plain_metadata::accept(&product.0.rules.inputs, "", &self.0.metadata).is_ok()
        })
    }
}

/// Cart queries.
#[derive(Default)]
pub struct CartQueries;

#[Object]
impl CartQueries {
    /// A cart by id; null unless it is anonymous or belongs to the caller.
    async fn cart(&self, ctx: &Context<'_>, #[graphql(desc = "The cart's id.")] id: ID) -> Option<Cart> {
        let Ok(id) = id.parse::<CartId>() else { return None };
        let scope = Scope::of(ctx);
        found(ctx, scope.clients.cart.get(&scope.caller, id).await).map(Cart)
    }

    /// The choices for a country and currency selector. The first entry stands for all countries that have none of
    /// their own. Empty if prices depend on neither country nor currency.
    #[graphql(complexity = "10 + 5 * child_complexity")]
    async fn markets(&self, ctx: &Context<'_>) -> Option<Vec<CountryMarket>> {
        let scope = Scope::of(ctx);
        // A cart service of an earlier release has no markets.
        let markets = or_null(ctx, scope.clients.cart.markets(&scope.visitor()).await.found())?;
        Some(markets.into_iter().flatten().collect())
    }
}

/// Cart mutations. None of them checks stock: the stock reservation at checkout does.
#[derive(Default)]
pub struct CartMutations;

#[mutations]
impl CartMutations {
    /// Creates an empty cart. It belongs to the caller, or is anonymous if the caller is not logged in.
    /// Without a country and a currency, the Prost-Country and Prost-Currency headers apply.
    #[mutation(key = random, optional_input, returns(cart = "The new cart"))]
    async fn create_cart(
        scope: &Scope,
        caller: &Caller,
        input: MarketChoice,
        #[graphql(desc = "Public metadata of the cart, such as a gift note.")] metadata: Option<Vec<MetadataChange>>,
    ) -> Result<Cart, Error> {
        let (metadata, market) = (metadata.unwrap_or_default(), (input != MarketChoice::default()).then_some(input));
        let created = if metadata.is_empty() && market.is_none() {
            scope.clients.cart.create(caller).await
        } else {
            scope.clients.cart.create_with_metadata(caller, CreateCart { metadata, market }).await
        };
        scope.health.observe(CheckoutStep::CreateCart, created).map(Cart)
    }

    /// Sets a cart's country and currency, and gives its items the prices of that market. If an item has no price
    /// there, the cart stays as it is, and the userError is CURRENCY_MISMATCH.
    #[mutation(returns(cart = "The updated cart"))]
    async fn set_cart_market(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The cart's id.")] cart_id: CartId,
        input: MarketChoice,
    ) -> Result<Cart, Error> {
        scope.clients.cart.set_cart_market(caller, cart_id, input).await.map(Cart)
    }

    /// Adds a product to a cart, or increases its quantity. Creates a cart if no cartId is given.
    #[mutation(
        key = "Idempotency key: repeating the mutation with the same key has no further effect. Must be a random \
                  UUID if the caller is anonymous and gives no cartId.",
        returns(cart = "The updated cart")
    )]
    async fn add_to_cart(scope: &Scope, caller: &Caller, input: AddItem) -> Result<Cart, Error> {
        scope.health.observe(CheckoutStep::AddToCart, scope.clients.cart.add_item(caller, input).await).map(Cart)
    }

    /// Sets the quantity of a line item.
    #[mutation(returns(cart = "The updated cart"))]
    async fn update_cart_item(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The line item's id.")] item_id: CartItemId,
        input: UpdateItem,
    ) -> Result<Cart, Error> {
        scope.clients.cart.update_item(caller, item_id, input).await.map(Cart)
    }

    /// Removes a line item from its cart.
    #[mutation(returns(cart = "The updated cart"))]
    async fn remove_from_cart(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The id of the line item to remove.")] item_id: CartItemId,
    ) -> Result<Cart, Error> {
        scope.clients.cart.remove_item(caller, item_id).await.map(Cart)
    }

    /// Removes all line items from a cart.
    #[mutation(returns(cart = "The emptied cart"))]
    async fn clear_cart(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The id of the cart to empty.")] cart_id: CartId,
    ) -> Result<Cart, Error> {
        scope.clients.cart.clear(caller, cart_id).await.map(Cart)
    }

    /// Merges a cart into the caller's latest active cart. A user has two active carts when an unsuccessful order
    /// reopens its cart after they have started another. If the carts do not fit into one, both stay as they are, and
    /// the userError is CART_FULL, QUANTITY_TOO_LARGE, CURRENCY_MISMATCH or CART_METADATA_CONFLICT.
    #[mutation(returns(cart = "The merged cart"))]
    async fn merge_cart(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The id of the cart whose items move to the caller's latest active cart.")] cart_id: CartId,
    ) -> Result<Cart, Error> {
        scope.clients.cart.adopt(caller, cart_id).await.map(Cart)
    }
}
