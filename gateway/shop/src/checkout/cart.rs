//! GraphQL types, queries and mutations for carts.

use std::sync::Arc;

use admin_api::problems::CheckoutStep;
use cart_client::markets::{CountryMarket, MarketChoice, MarketsApi};
use cart_client::metadata::{CartMetadataApi, CreateCart};
use cart_client::quotes::{BelowMinimum, CartPrice, CodeStatus};
use cart_client::{AddItem, CartApi, SendTo, UpdateItem};
use domain::{CartId, CartItemId, MetadataItem, Money, ProductId};
use gateway_core::errors::{fault, found, or_null};
use gateway_core::payload;
use gateway_core::scalars::id_of;
use graphql::{ComplexObject, Context, ID, InputObject, Object, Result, SimpleObject};
use service::{Error, Found};

use super::markets;
use crate::catalogue::product_inputs::{self, LineDetail};
use crate::catalogue::types::Product;
use crate::integrations::metadata;
use crate::integrations::metadata::MetadataInput;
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

/// Input for `createCart`.
#[derive(Debug, Default, InputObject)]
pub struct CreateCartInput {
    /// The shopper's country, e.g. CH, which chooses the currency and the price lists. If neither it nor currencyCode is
    /// given, the Prost-Country and Prost-Currency headers apply.
    country_code: Option<String>,
    /// The currency, e.g. CHF; by default the country's.
    currency_code: Option<String>,
    /// Public metadata of the cart, such as a gift note.
    metadata: Option<Vec<MetadataInput>>,
    /// Idempotency key: repeating the mutation with the same key has no further effect. Must be a random UUID if the
    /// caller is anonymous.
    idempotency_key: Option<String>,
}

/// Input for `setCartMarket`.
#[derive(Debug, InputObject)]
pub struct SetCartMarketInput {
    /// The cart's id.
    cart_id: ID,
    /// The shopper's country, e.g. CH; null for none.
    country_code: Option<String>,
    /// The currency, e.g. CHF; by default the country's.
    currency_code: Option<String>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `addToCart`.
#[derive(Debug, InputObject)]
pub struct AddToCartInput {
    /// The cart to add to. If omitted, a new cart is always created.
    cart_id: Option<ID>,
    /// The id of the product to add.
    product_id: ID,
    /// The number of units to add, 1 to 999.
    #[graphql(default = 1)]
    quantity: i32,
    /// Public metadata of the line, such as an engraving. If the cart already has the product with other metadata, the
    /// units get a line of their own. The order of the entries and empty values make no difference. It must satisfy
    /// `ProductGroup.inputs`, whose surcharges are added to the unit price.
    metadata: Option<Vec<MetadataInput>>,
    /// Idempotency key: repeating the mutation with the same key has no further effect. Must be a random UUID if the
    /// caller is anonymous and gives no cartId.
    idempotency_key: Option<String>,
}

/// Input for `updateCartItem`.
#[derive(Debug, InputObject)]
pub struct UpdateCartItemInput {
    /// The line item's id.
    item_id: ID,
    /// The new quantity, 1 to 999.
    quantity: i32,
    /// true updates the line item to the product's current price. By default it keeps the price that the shopper was
    /// shown.
    take_present_price: Option<bool>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `removeFromCart`.
#[derive(Debug, InputObject)]
pub struct RemoveFromCartInput {
    /// The id of the line item to remove.
    item_id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `clearCart`.
#[derive(Debug, InputObject)]
pub struct ClearCartInput {
    /// The id of the cart to empty.
    cart_id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// Input for `mergeCart`.
#[derive(Debug, InputObject)]
pub struct MergeCartInput {
    /// The id of the cart whose items move to the caller's latest active cart.
    cart_id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

payload! {
    /// The result of `createCart`.
    CreateCartPayload {
        /// The new cart; null if there are userErrors.
        cart: Cart
    }
}

payload! {
    /// The result of `addToCart`.
    AddToCartPayload {
        /// The updated cart; null if there are userErrors.
        cart: Cart
    }
}

payload! {
    /// The result of `updateCartItem`.
    UpdateCartItemPayload {
        /// The updated cart; null if there are userErrors.
        cart: Cart
    }
}

payload! {
    /// The result of `removeFromCart`.
    RemoveFromCartPayload {
        /// The updated cart; null if there are userErrors.
        cart: Cart
    }
}

payload! {
    /// The result of `clearCart`.
    ClearCartPayload {
        /// The emptied cart; null if there are userErrors.
        cart: Cart
    }
}

payload! {
    /// The result of `mergeCart`.
    MergeCartPayload {
        /// The merged cart; null if there are userErrors.
        cart: Cart
    }
}

payload! {
    /// The result of `setCartMarket`.
    SetCartMarketPayload {
        /// The updated cart; null if there are userErrors.
        cart: Cart
    }
}

/// Cart mutations. None of them checks stock: the stock reservation at checkout does.
#[derive(Default)]
pub struct CartMutations;

#[Object]
impl CartMutations {
    /// Creates an empty cart. It belongs to the caller, or is anonymous if the caller is not logged in.
    async fn create_cart(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "Optional country, currency, metadata and idempotency key.")] input: Option<CreateCartInput>,
    ) -> Result<CreateCartPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let input = input.unwrap_or_default();
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let metadata = metadata::changes(input.metadata);
            let choice = markets::choice(input.country_code, input.currency_code.as_deref())?;
            let market = (choice != MarketChoice::default()).then_some(choice);
            if metadata.is_empty() && market.is_none() {
                return scope.clients.cart.create(&caller).await;
            }
            scope.clients.cart.create_with_metadata(&caller, CreateCart { metadata, market }).await
        };
        CreateCartPayload::new(scope.health.observe(CheckoutStep::CreateCart, create.await).map(Cart))
    }

    /// Sets a cart's country and currency, and gives its items the prices of that market. If an item has no price
    /// there, the cart stays as it is, and the userError is CURRENCY_MISMATCH.
    async fn set_cart_market(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The cart, country and currency.")] input: SetCartMarketInput,
    ) -> Result<SetCartMarketPayload> {
        let scope = Scope::of_mutation(ctx);
        let set = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let choice = markets::choice(input.country_code, input.currency_code.as_deref())?;
            scope.clients.cart.set_cart_market(&caller, id_of(&input.cart_id, "cart_id")?, choice).await
        };
        SetCartMarketPayload::new(set.await.map(Cart))
    }

    /// Adds a product to a cart, or increases its quantity. Creates a cart if no cartId is given.
    async fn add_to_cart(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The product, quantity and cart.")] input: AddToCartInput,
    ) -> Result<AddToCartPayload> {
        let scope = Scope::of_mutation(ctx);
        let add = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let item = AddItem {
                cart_id: input.cart_id.map(|id| id_of::<CartId>(&id, "cart_id")).transpose()?,
                product_id: id_of::<ProductId>(&input.product_id, "product_id")?,
                quantity: input.quantity,
                metadata: metadata::changes(input.metadata),
            };
            scope.clients.cart.add_item(&caller, item).await
        };
        AddToCartPayload::new(scope.health.observe(CheckoutStep::AddToCart, add.await).map(Cart))
    }

    /// Sets the quantity of a line item.
    async fn update_cart_item(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The line item and its new quantity.")] input: UpdateCartItemInput,
    ) -> Result<UpdateCartItemPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let item: CartItemId = id_of(&input.item_id, "item_id")?;
            let take_present_price = input.take_present_price.unwrap_or_default();
            let wanted = UpdateItem { quantity: input.quantity, take_present_price };
            scope.clients.cart.update_item(&caller, item, wanted).await
        };
        UpdateCartItemPayload::new(update.await.map(Cart))
    }

    /// Removes a line item from its cart.
    async fn remove_from_cart(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The line item to remove.")] input: RemoveFromCartInput,
    ) -> Result<RemoveFromCartPayload> {
        let scope = Scope::of_mutation(ctx);
        let remove = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            scope.clients.cart.remove_item(&caller, id_of(&input.item_id, "item_id")?).await
        };
        RemoveFromCartPayload::new(remove.await.map(Cart))
    }

    /// Removes all line items from a cart.
    async fn clear_cart(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The cart to empty.")] input: ClearCartInput,
    ) -> Result<ClearCartPayload> {
        let scope = Scope::of_mutation(ctx);
        let clear = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            scope.clients.cart.clear(&caller, id_of(&input.cart_id, "cart_id")?).await
        };
        ClearCartPayload::new(clear.await.map(Cart))
    }

    /// Merges a cart into the caller's latest active cart. A user has two active carts when an unsuccessful order
    /// reopens its cart after they have started another. If the carts do not fit into one, both stay as they are, and
    /// the userError is CART_FULL, QUANTITY_TOO_LARGE, CURRENCY_MISMATCH or CART_METADATA_CONFLICT.
    async fn merge_cart(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The cart to merge.")] input: MergeCartInput,
    ) -> Result<MergeCartPayload> {
        let scope = Scope::of_mutation(ctx);
        let merge = async {
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            scope.clients.cart.adopt(&caller, id_of(&input.cart_id, "cart_id")?).await
        };
        MergeCartPayload::new(merge.await.map(Cart))
    }
}
