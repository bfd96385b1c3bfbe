//! Data loaders: they batch the loads of nested fields, so that one level of a query makes one service call.
//!
//! A batch runs inside its request and not in a separate task, so it ends with the request and shares its span. It is
//! dispatched as soon as every field of the level has added its key, without a timer.

use std::any::Any;
use std::collections::HashMap;
use std::convert::identity;
use std::future::Future;
use std::hash::Hash;
use std::marker::PhantomData;
use std::pin::{Pin, pin};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::task;
use std::task::{Poll, Wake, Waker};

use cart_client::markets::TaxedProduct;
use cart_client::metadata::CartMetadataApi;
use cart_client::quotes::{CartPrice, QuotesApi, ShippingOption};
use cart_client::{CartApi, Quote, SendTo};
use domain::{ApiKeyId, CartId, CategoryId, MetadataWithLines, OrderId, Percent, ProductGroupId, ProductId, UserId};
use futures_util::FutureExt;
use futures_util::future::{BoxFuture, Shared, try_join_all};
use gateway_core::clients::Clients;
use gateway_core::connections::{Connection, PageArguments};
use gateway_core::meter::Meter;
use orders_client::batch::OrderBatchApi;
use orders_client::edits::{OrderEdit, OrderEditsApi};
use orders_client::fulfillments::{Fulfillment, FulfillmentsApi};
use orders_client::invoices::InvoicesApi;
use orders_client::labels::{Label, LabelsApi};
use orders_client::metadata::OrderMetadataApi;
use orders_client::notes::{OrderNote, OrderNotesApi};
use orders_client::refunds::{OrderRefund, RefundsApi};
use orders_client::returns::{OrderReturns, ReturnsApi};
use orders_client::summaries::{OrderSummariesApi, OrderSummary};
use orders_client::{OrdersApi, TimelineEntry};
use payments_client::gift_cards::{GiftCard, GiftCardsApi};
use payments_client::{Payment, PaymentsApi};
use products_client::costs::{CostKey, CostLookup, CostsApi};
use products_client::stockroom::{ShippedStock, Shortage, StockroomApi};
use products_client::sync::{ProductSyncApi, SkuLookup};
use products_client::{
    AttributeFacets, GroupsApi, PastPrice, ProductFacets, ProductFilter, ProductsApi, RelatedQuery, StockEntry,
};
use service::{Caller, Error, Found, Permission};
use users_client::UsersApi;
use users_client::api_keys::{ApiKey, ApiKeysApi};
use users_client::metadata::{CustomerMetadata, CustomerMetadataApi};

use crate::books::invoices::Invoice;
use crate::catalogue::groups::ProductGroup;
use crate::catalogue::stock::Stock;
use crate::catalogue::types::{Category, Product};
use crate::checkout::net_prices::included_taxes;
use crate::orders::order::Order;

/// Maximum number of keys in one call.
const MAX_BATCH: usize = 100;

/// Resolves to the loader's `HashMap<K, V>`. With the type erased, `Shared` is compiled once for all loaders.
type BatchResult = Shared<BoxFuture<'static, Result<Values, Error>>>;
type Values = Arc<dyn Any + Send + Sync>;

/// A data loader: batches the keys that are requested together, and caches the results.
pub struct Batch<K, V>(Mutex<State<K>>, PhantomData<fn() -> V>);

struct State<K> {
    asked: HashMap<K, BatchResult>,
    open: Option<(Keys<K>, BatchResult)>,
}

type Fetch<K> = Box<dyn FnOnce(Vec<K>) -> BoxFuture<'static, Result<Values, Error>> + Send>;

/// The keys of a batch; `None` once it has been dispatched.
type Keys<K> = Arc<Mutex<Option<Vec<K>>>>;

impl<K, V> Default for Batch<K, V> {
    fn default() -> Self {
        Self(Mutex::new(State { asked: HashMap::new(), open: None }), PhantomData)
    }
}

impl<K, V> Batch<K, V>
where
    K: Clone + Eq + Hash + Send + Sync + 'static,
    V: Clone + Send + Sync + 'static,
{
    /// Loads the value of a key; `None` if there is none. `fetch` is called with all keys of the batch.
    pub async fn load<F>(&self, key: K, fetch: impl FnOnce(Vec<K>) -> F + Send + 'static) -> Result<Option<V>, Error>
    where
        F: Future<Output = Result<HashMap<K, V>, Error>> + Send + 'static,
    {
        let fetch = |keys| async { Ok(Arc::new(fetch(keys).await?) as Values) }.boxed();
        let values = self.enqueue(&key, Box::new(fetch)).await?;
        Ok(values.downcast_ref::<HashMap<K, V>>().expect("a loader has one value type").get(&key).cloned())
    }

    fn enqueue(&self, key: &K, fetch: Fetch<K>) -> BatchResult {
        let mut state = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(result) = state.asked.get(key) {
            return result.clone();
        }
        let result = match &state.open {
            Some((keys, result)) if join(keys, key) => result.clone(),
            _ => {
                let (keys, result) = open(key.clone(), fetch);
                state.open = Some((keys, result.clone()));
                result
            }
        };
        state.asked.insert(key.clone(), result.clone());
        result
    }
}

/// Adds a key to a batch. Returns false if the batch is full or has been dispatched.
fn join<K: Clone>(keys: &Keys<K>, key: &K) -> bool {
    let mut keys = keys.lock().unwrap_or_else(PoisonError::into_inner);
    let Some(keys) = keys.as_mut().filter(|keys| keys.len() < MAX_BATCH) else { return false };
    keys.push(key.clone());
    true
}

fn open<K: Send + 'static>(key: K, fetch: Fetch<K>) -> (Keys<K>, BatchResult) {
    let keys: Keys<K> = Arc::new(Mutex::new(Some(vec![key])));
    let gathered = keys.clone();
    let result = async move {
        Turn::default().await; // let the other fields of this level add their keys
        let keys = gathered.lock().unwrap_or_else(PoisonError::into_inner).take();
        fetch(keys.unwrap_or_default()).await
    };
    (keys, result.boxed().shared())
}

/// A future that completes after the runtime's current turn. Unlike `yield_now`, it stays pending however often it is
/// polled within that turn; every field that joins a batch polls it.
#[derive(Default)]
struct Turn(Option<Arc<Ended>>);

struct Ended {
    has_ended: AtomicBool,
    waker: Waker,
}

impl Wake for Ended {
    fn wake(self: Arc<Self>) {
        self.has_ended.store(true, Ordering::Release);
        self.waker.wake_by_ref();
    }
}

impl Future for Turn {
    type Output = ();

    fn poll(mut self: Pin<&mut Self>, context: &mut task::Context<'_>) -> Poll<()> {
        if let Some(ended) = &self.0 {
            return if ended.has_ended.load(Ordering::Acquire) { Poll::Ready(()) } else { Poll::Pending };
        }
        let ended = Arc::new(Ended { has_ended: AtomicBool::new(false), waker: context.waker().clone() });
        self.0 = Some(ended.clone());
        pin!(tokio::task::yield_now()).poll(&mut task::Context::from_waker(&ended.into()))
    }
}

/// The loaders of one request.
pub struct Loaders {
    clients: Arc<Clients>,
    batches: Mutex<Arc<Batches>>,
    meter: Option<Arc<Meter>>,
}

#[derive(Default)]
struct Batches {
    products: Batch<ProductId, Product>,
    groups: Batch<ProductGroupId, ProductGroup>,
    variants: Batch<ProductGroupId, Vec<Product>>,
    private_product_metadata: Batch<ProductId, domain::Metadata>,
    costs: Batch<ProductId, domain::Money>,
    past_prices: Batch<ProductId, Vec<PastPrice>>,
    included_taxes: Batch<TaxedProduct, Percent>,
    attribute_facets: Batch<ProductFilter, Arc<AttributeFacets>>,
    categories: Batch<CategoryId, Category>,
    category_covers: Batch<CategoryId, String>,
    category_products: Batch<(CategoryId, PageArguments), Connection<Product>>,
    facets: Batch<ProductFilter, Arc<ProductFacets>>,
    category_facets: Batch<CategoryId, Arc<ProductFacets>>,
    related: Batch<(ProductId, Option<i64>), Vec<Product>>,
    stocks: Batch<ProductId, Stock>,
    stock_histories: Batch<(ProductId, PageArguments), Connection<StockEntry>>,
    orders: Batch<OrderId, Order>,
    fulfillments: Batch<OrderId, Vec<Fulfillment>>,
    labels: Batch<OrderId, Vec<Label>>,
    shipped_stock: Batch<OrderId, Vec<ShippedStock>>,
    shortages: Batch<OrderId, Vec<Shortage>>,
    notes: Batch<OrderId, Vec<OrderNote>>,
    summaries: Batch<OrderId, OrderSummary>,
    timelines: Batch<OrderId, Vec<TimelineEntry>>,
    payments: Batch<OrderId, Vec<Payment>>,
    edits: Batch<OrderId, Vec<OrderEdit>>,
    gift_cards: Batch<OrderId, Vec<GiftCard>>,
    refunds: Batch<OrderId, Vec<OrderRefund>>,
    invoices: Batch<OrderId, Vec<Invoice>>,
    returns: Batch<OrderId, OrderReturns>,
    users: Batch<UserId, users_client::User>,
    api_keys: Batch<ApiKeyId, ApiKey>,
    active_carts: Batch<UserId, cart_client::Cart>,
    quotes: Batch<(CartId, SendTo), Option<Quote>>,
    private_cart_metadata: Batch<CartId, Arc<MetadataWithLines>>,
    private_order_metadata: Batch<OrderId, Arc<MetadataWithLines>>,
    customer_metadata: Batch<UserId, CustomerMetadata>,
    cart_prices: Batch<CartId, Arc<CartPrice>>,
    shipping_options: Batch<(CartId, SendTo), Vec<ShippingOption>>,
    user_orders: Batch<(UserId, PageArguments), Connection<Order>>,
}

impl Loaders {
    /// Creates empty loaders. The products that they load count towards `meter`.
    pub fn new(clients: Arc<Clients>, meter: Option<Arc<Meter>>) -> Self {
        Self { clients, batches: Mutex::default(), meter }
    }

    /// Creates empty loaders that count towards the same meter.
    pub fn fresh(&self) -> Self {
        Self::new(self.clients.clone(), self.meter.clone())
    }

    /// Returns a function that converts a loaded product and counts it, since it stays in memory whatever is selected.
    fn counted(&self) -> impl Fn(products_client::Product) -> Product + Send + Sync + use<> {
        let meter = self.meter.clone();
        move |product| {
            if let Some(meter) = &meter {
                let texts = product.description.iter().chain(&product.images).chain(&product.tags);
                let texts = texts.chain(product.metadata.items().iter().flat_map(|item| [&item.key, &item.value]));
                meter.hold(texts.map(String::len).sum());
            }
            Product::from(product)
        }
    }

    /// Clears all cached results, which a mutation may have made stale.
    pub fn clear(&self) {
        *self.batches.lock().unwrap_or_else(PoisonError::into_inner) = Arc::default();
    }

    fn batches(&self) -> Arc<Batches> {
        self.batches.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Loads a product; `None` if it is no longer in the catalogue.
    pub async fn product(&self, caller: &Caller, id: ProductId) -> Result<Option<Product>, Error> {
        let (products, caller) = (self.clients.products.clone(), caller.clone());
        let counted = self.counted();
        let fetch = async move |ids: Vec<ProductId>| {
            let found = products.products_by_ids(&caller, &ids).await?;
            Ok(found.into_iter().map(|product| (product.id, counted(product))).collect())
        };
        self.batches().products.load(id, fetch).await
    }

    /// Returns the product for each SKU, in one call; `None` if the SKU is unknown.
    pub async fn products_by_sku(&self, caller: &Caller, skus: Vec<String>) -> Result<Vec<Option<Product>>, Error> {
        let found = self.clients.products.products_by_sku(caller, SkuLookup { skus: skus.clone() }).await?;
        let counted = self.counted();
        let found: HashMap<String, Product> =
            found.into_iter().map(|product| (product.sku.clone(), counted(product))).collect();
        Ok(skus.iter().map(|sku| found.get(sku).cloned()).collect())
    }

    /// Loads the private metadata of a product.
    pub async fn private_product_metadata(&self, caller: &Caller, id: ProductId) -> Result<domain::Metadata, Error> {
        let (client, caller) = (self.clients.products.clone(), caller.clone());
        let fetch = async move |ids: Vec<ProductId>| {
            let found = client.private_metadata(&caller, &ids).await?;
            Ok(found.into_iter().map(|one| (one.product_id, one.private_metadata)).collect())
        };
        Ok(self.batches().private_product_metadata.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads a product group; `None` if it has no variant that the caller can see.
    pub async fn group(&self, caller: &Caller, id: ProductGroupId) -> Result<Option<ProductGroup>, Error> {
        let (groups, caller) = (self.clients.products.clone(), caller.clone());
        let fetch = async move |ids: Vec<ProductGroupId>| {
            let found = groups.groups_by_ids(&caller, &ids).await?;
            Ok(found.into_iter().map(|group| (group.id, ProductGroup::from(group))).collect())
        };
        self.batches().groups.load(id, fetch).await
    }

    /// Loads the variants of a group. Groups are read one after another, since each may be large.
    pub async fn variants(&self, caller: &Caller, id: ProductGroupId) -> Result<Vec<Product>, Error> {
        let (groups, caller) = (self.clients.products.clone(), caller.clone());
        let (counted, meter) = (self.counted(), self.meter.clone());
        let fetch = async move |ids: Vec<ProductGroupId>| {
            let mut found = HashMap::new();
            for id in ids {
                if meter.as_ref().is_some_and(|meter| meter.is_stopped()) {
                    break;
                }
                found.insert(id, groups.variants(&caller, id).await?.into_iter().map(&counted).collect());
            }
            Ok(found)
        };
        Ok(self.batches().variants.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the present cost of a product.
    pub async fn cost(&self, caller: &Caller, id: ProductId) -> Result<Option<domain::Money>, Error> {
        let (products, caller) = (self.clients.products.clone(), caller.clone());
        let fetch = async move |ids: Vec<ProductId>| {
            let items = ids.into_iter().map(|product_id| CostKey { product_id, at: None }).collect();
            let found = products.product_costs(&caller, CostLookup { items }).await?;
            Ok(found.into_iter().filter_map(|one| Some((one.product_id, one.cost?))).collect())
        };
        self.batches().costs.load(id, fetch).await
    }

    /// Loads the past prices of a product, newest first.
    pub async fn past_prices(&self, caller: &Caller, id: ProductId) -> Result<Vec<PastPrice>, Error> {
        let (groups, caller) = (self.clients.products.clone(), caller.clone());
        let fetch = async move |ids: Vec<ProductId>| {
            let mut of_products: HashMap<ProductId, Vec<PastPrice>> = HashMap::new();
            for past in groups.past_prices(&caller, &ids).await? {
                of_products.entry(past.product_id).or_default().push(past);
            }
            Ok(of_products)
        };
        Ok(self.batches().past_prices.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the tax rate that a price includes; `None` unless the caller sees net prices.
    pub async fn included_tax(&self, caller: &Caller, product: TaxedProduct) -> Result<Option<Percent>, Error> {
        let (clients, caller) = (self.clients.clone(), caller.clone());
        self.batches().included_taxes.load(product, move |all| included_taxes(clients, caller, all)).await
    }

    /// Loads the brand, tag and option facets of the products that match a filter.
    pub async fn attribute_facets(
        &self,
        caller: &Caller,
        filter: &ProductFilter,
    ) -> Result<Arc<AttributeFacets>, Error> {
        let (groups, caller) = (self.clients.products.clone(), caller.clone());
        let fetch = async move |filters: Vec<ProductFilter>| {
            let mut found = HashMap::new();
            for filter in filters {
                let facets = groups.attribute_facets(&caller, &filter).await?;
                found.insert(filter, Arc::new(facets));
            }
            Ok(found)
        };
        Ok(self.batches().attribute_facets.load(filter.clone(), fetch).await?.unwrap_or_default())
    }

    /// Loads a category; `None` if it no longer exists.
    pub async fn category(&self, caller: &Caller, id: CategoryId) -> Result<Option<Category>, Error> {
        let (products, caller) = (self.clients.products.clone(), caller.clone());
        let fetch = async move |ids: Vec<CategoryId>| {
            let found = products.categories_by_ids(&caller, &ids).await?;
            Ok(found.into_iter().map(|category| (category.id, Category::from(category))).collect())
        };
        self.batches().categories.load(id, fetch).await
    }

    /// Loads the image of one of a category's products; `None` if none that can be bought has one.
    pub async fn category_cover(&self, caller: &Caller, id: CategoryId) -> Result<Option<String>, Error> {
        let (products, caller) = (self.clients.products.clone(), caller.clone());
        let fetch = async move |ids: Vec<CategoryId>| {
            let found = products.category_covers(&caller, &ids).await?;
            Ok(found.into_iter().map(|cover| (cover.category_id, cover.url)).collect())
        };
        self.batches().category_covers.load(id, fetch).await
    }

    /// Loads a page of a category's products.
    pub async fn products_of_category(
        &self,
        caller: &Caller,
        id: CategoryId,
        page: PageArguments,
    ) -> Result<Connection<Product>, Error> {
        let (products, caller) = (self.clients.products.clone(), caller.clone());
        let counted = self.counted();
        let fetch = async move |keys| {
            let ask = async |page: PageArguments, ids: Vec<CategoryId>| {
                let found = products.products_by_categories(&caller, &ids, &page.query()).await?;
                let connection = |products| page.connection(products, &counted);
                Ok(found.into_iter().map(|one| (one.category_id, connection(one.products))).collect())
            };
            grouped(keys, ask).await
        };
        let found = self.batches().category_products.load((id, page.clone()), fetch).await?;
        Ok(found.unwrap_or_else(|| page.nothing()))
    }

    /// Loads the counts and facets of the products that match a filter.
    pub async fn facets(&self, caller: &Caller, filter: &ProductFilter) -> Result<Arc<ProductFacets>, Error> {
        let (products, caller) = (self.clients.products.clone(), caller.clone());
        let fetch = async move |filters: Vec<ProductFilter>| {
            let calls = filters.into_iter().map(async |filter| {
                let facets = products.facets(&caller, &filter).await?;
                Ok::<_, Error>((filter, Arc::new(facets)))
            });
            Ok(try_join_all(calls).await?.into_iter().collect())
        };
        let found = self.batches().facets.load(filter.clone(), fetch).await?;
        found.ok_or_else(|| Error::internal("no facets were returned for the filter"))
    }

    /// Loads the counts and facets of a category's products.
    pub async fn facets_of_category(&self, caller: &Caller, id: CategoryId) -> Result<Arc<ProductFacets>, Error> {
        let (products, caller) = (self.clients.products.clone(), caller.clone());
        let fetch = async move |ids: Vec<CategoryId>| {
            let found = products.facets_by_categories(&caller, &ids).await?;
            Ok(found.into_iter().map(|entry| (entry.category_id, Arc::new(entry.facets))).collect())
        };
        let found = self.batches().category_facets.load(id, fetch).await?;
        found.ok_or_else(|| Error::internal("no facets were returned for the category"))
    }

    /// Loads up to `first` related products.
    pub async fn related(&self, caller: &Caller, id: ProductId, first: Option<i64>) -> Result<Vec<Product>, Error> {
        let (products, caller) = (self.clients.products.clone(), caller.clone());
        let counted = self.counted();
        let fetch = async move |keys| {
            let ask = async |limit: Option<i64>, ids: Vec<ProductId>| {
                let found = products.related_products(&caller, &RelatedQuery { ids, limit }).await?;
                let related = |products: Vec<_>| products.into_iter().map(&counted).collect();
                Ok(found.into_iter().map(|one| (one.product_id, related(one.products))).collect())
            };
            grouped(keys, ask).await
        };
        Ok(self.batches().related.load((id, first), fetch).await?.unwrap_or_default())
    }

    /// Loads the stock of a product; `None` if it is deleted.
    pub async fn stock(&self, caller: &Caller, id: ProductId) -> Result<Option<Stock>, Error> {
        let (products, caller) = (self.clients.products.clone(), caller.clone());
        let fetch = async move |ids: Vec<ProductId>| {
            let found = products.stock_of_products(&caller, &ids).await?;
            Ok(found.into_iter().map(|stock| (stock.product_id, Stock(stock))).collect())
        };
        self.batches().stocks.load(id, fetch).await
    }

    /// Loads a page of a product's stock history.
    pub async fn stock_history(
        &self,
        caller: &Caller,
        id: ProductId,
        page: PageArguments,
    ) -> Result<Connection<StockEntry>, Error> {
        let (products, caller) = (self.clients.products.clone(), caller.clone());
        let fetch = async move |keys| {
            let ask = async |page: PageArguments, ids: Vec<ProductId>| {
                let found = products.stock_histories(&caller, &ids, &page.query()).await?;
                let connection = |entries| page.connection(entries, identity);
                Ok(found.into_iter().map(|one| (one.product_id, connection(one.entries))).collect())
            };
            grouped(keys, ask).await
        };
        let found = self.batches().stock_histories.load((id, page.clone()), fetch).await?;
        Ok(found.unwrap_or_else(|| page.nothing()))
    }

    /// Loads an order for a caller with ORDERS_READ; `None` if it no longer exists.
    pub async fn order(&self, caller: &Caller, id: OrderId) -> Result<Option<Order>, Error> {
        let (orders, caller) = (self.clients.orders.clone(), caller.clone());
        let fetch = async move |ids: Vec<OrderId>| {
            let found = orders.orders_by_ids(&caller, &ids).await?;
            Ok(found.into_iter().map(|order| (order.id, Order::new(order, caller.clone()))).collect())
        };
        self.batches().orders.load(id, fetch).await
    }

    /// Loads an order's history, oldest first. The cache key can omit the caller: the caller changes only with a login,
    /// and every mutation clears the loaders.
    pub async fn timeline(&self, caller: &Caller, id: OrderId) -> Result<Vec<TimelineEntry>, Error> {
        let (orders, caller) = (self.clients.orders.clone(), caller.clone());
        let fetch = async move |ids: Vec<OrderId>| {
            let found = orders.timelines(&caller, &ids).await?;
            Ok(found.into_iter().map(|timeline| (timeline.order_id, timeline.entries)).collect())
        };
        Ok(self.batches().timelines.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the invoices and credit notes of an order, oldest first.
    pub async fn invoices(&self, caller: &Caller, id: OrderId) -> Result<Vec<Invoice>, Error> {
        let (invoices, caller) = (self.clients.orders.clone(), caller.clone());
        let fetch = async move |ids: Vec<OrderId>| {
            let mut of_orders: HashMap<OrderId, Vec<Invoice>> = HashMap::new();
            for invoice in invoices.invoices_of_orders(&caller, &ids).await?.items {
                of_orders.entry(invoice.order_id).or_default().push(Invoice(invoice));
            }
            Ok(of_orders)
        };
        Ok(self.batches().invoices.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the fulfilments of an order, oldest first.
    pub async fn fulfillments(&self, caller: &Caller, id: OrderId) -> Result<Vec<Fulfillment>, Error> {
        let (client, caller) = (self.clients.orders.clone(), caller.clone());
        let fetch =
            async move |ids: Vec<OrderId>| Ok(by_order(client.fulfillments(&caller, &ids).await?, |it| it.order_id));
        Ok(self.batches().fulfillments.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the locations that gave an order's shipped units.
    pub async fn shipped_stock(&self, caller: &Caller, id: OrderId) -> Result<Vec<ShippedStock>, Error> {
        let (client, caller) = (self.clients.products.clone(), caller.clone());
        let fetch =
            async move |ids: Vec<OrderId>| Ok(by_order(client.shipped_stock(&caller, &ids).await?, |it| it.order_id));
        Ok(self.batches().shipped_stock.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the units that an order lacks. A products service of the previous release reports none.
    pub async fn shortages(&self, caller: &Caller, id: OrderId) -> Result<Vec<Shortage>, Error> {
        let (client, caller) = (self.clients.products.clone(), caller.clone());
        let fetch = async move |ids: Vec<OrderId>| {
            Ok(by_order(client.shortages(&caller, &ids).await.found()?.unwrap_or_default(), |it| it.order_id))
        };
        Ok(self.batches().shortages.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the shipping labels of an order, oldest first. An orders service of the previous release has none.
    pub async fn labels(&self, caller: &Caller, id: OrderId) -> Result<Vec<Label>, Error> {
        let (client, caller) = (self.clients.orders.clone(), caller.clone());
        let fetch = async move |ids: Vec<OrderId>| {
            Ok(by_order(client.labels(&caller, &ids).await.found()?.unwrap_or_default(), |it| it.order_id))
        };
        Ok(self.batches().labels.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the staff notes of an order, oldest first.
    pub async fn notes(&self, caller: &Caller, id: OrderId) -> Result<Vec<OrderNote>, Error> {
        let (client, caller) = (self.clients.orders.clone(), caller.clone());
        let fetch = async move |ids: Vec<OrderId>| Ok(by_order(client.notes(&caller, &ids).await?, |it| it.order_id));
        Ok(self.batches().notes.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads an order's payment status and, for staff, its tags and customer.
    pub async fn summary(&self, caller: &Caller, id: OrderId) -> Result<Option<OrderSummary>, Error> {
        let (client, caller) = (self.clients.orders.clone(), caller.clone());
        let fetch = async move |ids: Vec<OrderId>| {
            Ok(client.order_summaries(&caller, &ids).await?.into_iter().map(|found| (found.order_id, found)).collect())
        };
        self.batches().summaries.load(id, fetch).await
    }

    /// Loads the payments of an order.
    pub async fn payments(&self, caller: &Caller, id: OrderId) -> Result<Vec<Payment>, Error> {
        let (payments, caller) = (self.clients.payments.clone(), caller.clone());
        let fetch = async move |ids: Vec<OrderId>| {
            Ok(by_order(payments.payments_of_orders(&caller, &ids).await?, |it| it.order_id))
        };
        Ok(self.batches().payments.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the edits of an order, oldest first.
    pub async fn edits(&self, caller: &Caller, id: OrderId) -> Result<Vec<OrderEdit>, Error> {
        let (client, caller) = (self.clients.orders.clone(), caller.clone());
        let fetch =
            async move |ids: Vec<OrderId>| Ok(by_order(client.edits_of_orders(&caller, &ids).await?, |it| it.order_id));
        Ok(self.batches().edits.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the gift cards that an order bought or got as store credit.
    pub async fn gift_cards(&self, caller: &Caller, id: OrderId) -> Result<Vec<GiftCard>, Error> {
        let (client, caller) = (self.clients.payments.clone(), caller.clone());
        let fetch = async move |ids: Vec<OrderId>| {
            Ok(by_order(client.gift_cards_of_orders(&caller, &ids).await?, |it| it.order_id))
        };
        Ok(self.batches().gift_cards.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the refunds of an order, oldest first.
    pub async fn refunds(&self, caller: &Caller, id: OrderId) -> Result<Vec<OrderRefund>, Error> {
        let (refunds, caller) = (self.clients.orders.clone(), caller.clone());
        let fetch = async move |ids: Vec<OrderId>| {
            Ok(by_order(refunds.refunds_of_orders(&caller, &ids).await?, |it| it.order_id))
        };
        Ok(self.batches().refunds.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the returns and the return period of an order; `None` if it no longer exists.
    pub async fn returns(&self, caller: &Caller, id: OrderId) -> Result<Option<OrderReturns>, Error> {
        let (returns, caller) = (self.clients.orders.clone(), caller.clone());
        let fetch = async move |ids: Vec<OrderId>| {
            let found = returns.returns_of_orders(&caller, &ids).await?;
            Ok(found.into_iter().map(|of_order| (of_order.order_id, of_order)).collect())
        };
        self.batches().returns.load(id, fetch).await
    }

    /// Loads an account that the caller may see; `None` if it no longer exists.
    pub async fn user(&self, caller: &Caller, id: UserId) -> Result<Option<users_client::User>, Error> {
        let (users, caller) = (self.clients.users.clone(), caller.clone());
        let fetch = async move |ids: Vec<UserId>| {
            let found = users.users_by_ids(&caller, &ids).await?;
            Ok(found.into_iter().map(|user| (user.id, user)).collect())
        };
        self.batches().users.load(id, fetch).await
    }

    /// Loads an API key; `None` if there is none with this id.
    pub async fn api_key(&self, caller: &Caller, id: ApiKeyId) -> Result<Option<ApiKey>, Error> {
        let (api_keys, caller) = (self.clients.users.clone(), caller.clone());
        let fetch = async move |ids: Vec<ApiKeyId>| {
            let found = api_keys.api_keys_by_ids(&caller, &ids).await?;
            Ok(found.into_iter().map(|key| (key.id, key)).collect())
        };
        self.batches().api_keys.load(id, fetch).await
    }

    /// Loads a user's latest active cart, with the permissions of `caller`, who may just have logged in.
    pub async fn active_cart(&self, caller: &Caller, id: UserId) -> Result<Option<cart_client::Cart>, Error> {
        let (carts, caller) = (self.clients.cart.clone(), caller.clone());
        let fetch = async move |ids: Vec<UserId>| {
            let found = carts.active_carts_of_users(&caller, &ids).await?;
            Ok(found.into_iter().filter_map(|cart| Some((cart.user_id?, cart))).collect())
        };
        self.batches().active_carts.load(id, fetch).await
    }

    /// Loads a cart's quote for an address; `None` if the cart cannot be shipped that way.
    pub async fn quote(&self, caller: &Caller, id: CartId, to: SendTo) -> Result<Option<Quote>, Error> {
        let (carts, caller) = (self.clients.cart.clone(), caller.clone());
        let fetch = async move |keys| {
            let ask = async |to: SendTo, ids: Vec<CartId>| {
                let found = carts.quotes(&caller, &to, &ids, false).await?;
                Ok(found.into_iter().map(|of_cart| (of_cart.cart_id, of_cart.quote)).collect())
            };
            grouped(keys, ask).await
        };
        Ok(self.batches().quotes.load((id, to), fetch).await?.flatten())
    }

    /// Loads the private metadata of a cart and its lines. Errors: the caller lacks ORDERS_READ.
    pub async fn private_cart_metadata(&self, caller: &Caller, id: CartId) -> Result<Arc<MetadataWithLines>, Error> {
        caller.require(Permission::OrdersRead)?;
        let (client, caller) = (self.clients.cart.clone(), caller.clone());
        let fetch = async move |ids: Vec<CartId>| {
            let found = client.private_metadata(&caller, &ids).await?;
            Ok(found.into_iter().map(|one| (one.cart_id, Arc::new(one.private_metadata))).collect())
        };
        Ok(self.batches().private_cart_metadata.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the private metadata of an order and its lines. Errors: the caller lacks ORDERS_READ.
    pub async fn private_order_metadata(&self, caller: &Caller, id: OrderId) -> Result<Arc<MetadataWithLines>, Error> {
        caller.require(Permission::OrdersRead)?;
        let (client, caller) = (self.clients.orders.clone(), caller.clone());
        let fetch = async move |ids: Vec<OrderId>| {
            let found = client.private_metadata(&caller, &ids).await?;
            Ok(found.into_iter().map(|one| (one.order_id, Arc::new(one.private_metadata))).collect())
        };
        Ok(self.batches().private_order_metadata.load(id, fetch).await?.unwrap_or_default())
    }

    /// Loads the metadata of an account that the caller may see; `None` if it no longer exists.
    pub async fn customer_metadata(&self, caller: &Caller, id: UserId) -> Result<Option<CustomerMetadata>, Error> {
        let (client, caller) = (self.clients.users.clone(), caller.clone());
        let fetch = async move |ids: Vec<UserId>| {
            let found = client.metadata(&caller, &ids).await?;
            Ok(found.into_iter().map(|one| (one.user_id, one)).collect())
        };
        self.batches().customer_metadata.load(id, fetch).await
    }

    /// Loads the price of a cart's goods; `None` if the cart no longer exists.
    pub async fn cart_price(&self, caller: &Caller, id: CartId) -> Result<Option<Arc<CartPrice>>, Error> {
        let (quotes, caller) = (self.clients.cart.clone(), caller.clone());
        let fetch = async move |ids: Vec<CartId>| {
            let found = quotes.cart_prices(&caller, &ids, false).await?;
            Ok(found.into_iter().map(|price| (price.cart_id, Arc::new(price))).collect())
        };
        self.batches().cart_prices.load(id, fetch).await
    }

    /// Loads a cart's shipping options for an address.
    pub async fn shipping_options(
        &self,
        caller: &Caller,
        id: CartId,
        to: SendTo,
    ) -> Result<Vec<ShippingOption>, Error> {
        let (quotes, caller) = (self.clients.cart.clone(), caller.clone());
        let fetch = async move |keys| {
            let ask = async |to: SendTo, ids: Vec<CartId>| {
                let found = quotes.shipping_options(&caller, &to, &ids).await?;
                Ok(found.into_iter().map(|of_cart| (of_cart.cart_id, of_cart.options)).collect())
            };
            grouped(keys, ask).await
        };
        Ok(self.batches().shipping_options.load((id, to), fetch).await?.unwrap_or_default())
    }

    /// Loads a page of a user's orders.
    pub async fn orders_of_user(
        &self,
        caller: &Caller,
        id: UserId,
        page: PageArguments,
    ) -> Result<Connection<Order>, Error> {
        let (orders, caller) = (self.clients.orders.clone(), caller.clone());
        let fetch = async move |keys| {
            let ask = async |page: PageArguments, ids: Vec<UserId>| {
                let found = orders.orders_of_users(&caller, &ids, &page.query()).await?;
                let connection = |orders| page.connection(orders, |order| Order::new(order, caller.clone()));
                Ok(found.into_iter().map(|one| (one.user_id, connection(one.orders))).collect())
            };
            grouped(keys, ask).await
        };
        let found = self.batches().user_orders.load((id, page.clone()), fetch).await?;
        Ok(found.unwrap_or_else(|| page.nothing()))
    }
}

/// Groups items by their order, and keeps their sequence.
fn by_order<T, K: Into<Option<OrderId>>>(items: Vec<T>, order: impl Fn(&T) -> K) -> HashMap<OrderId, Vec<T>> {
    let mut groups: HashMap<OrderId, Vec<T>> = HashMap::new();
    for item in items {
        if let Some(id) = order(&item).into() {
            groups.entry(id).or_default().push(item);
        }
    }
    groups
}

/// Groups ids by their arguments, such as the page, and makes one call per group.
async fn grouped<I, A, V, F>(keys: Vec<(I, A)>, ask: impl Fn(A, Vec<I>) -> F) -> Result<HashMap<(I, A), V>, Error>
where
    I: Eq + Hash,
    A: Clone + Eq + Hash,
    F: Future<Output = Result<Vec<(I, V)>, Error>>,
{
    let mut groups: HashMap<A, Vec<I>> = HashMap::new();
    for (id, asked) in keys {
        groups.entry(asked).or_default().push(id);
    }
    let calls = groups.into_iter().map(|(asked, ids)| {
        let found = ask(asked.clone(), ids);
        async move { Ok::<_, Error>(found.await?.into_iter().map(move |(id, value)| ((id, asked.clone()), value))) }
    });
    Ok(try_join_all(calls).await?.into_iter().flatten().collect())
}
