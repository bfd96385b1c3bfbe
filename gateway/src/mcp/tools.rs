//! The tools: what a model reads about each, and the query that it runs.

use serde_json::{Value, json};
use service::Permission::{CatalogueRead, CustomersRead, DiscountsRead, OrdersRead, ReportsRead};
use service::{Caller, Permission};

use super::arguments::Kind::{Choice, Count, Cursor, Day, DayEnd, DayStart, Flag, Id, Text};
use super::arguments::{self, Argument, optional, required};

/// A stored query.
pub struct Tool {
    pub name: &'static str,
    pub arguments: &'static [Argument],
    description: &'static str,
    /// The permission that the query needs; `None` if it reads only public data.
    permission: Option<Permission>,
    /// May use the fragments in [`FRAGMENTS`].
    query: &'static str,
}

impl Tool {
    /// Returns the permission that the caller lacks for this tool.
    pub fn missing_permission(&self, caller: &Caller) -> Option<Permission> {
        self.permission.filter(|permission| !caller.can(*permission))
    }

    /// Returns the tool's entry in `tools/list`.
    pub fn describe(&self) -> Value {
        json!({
            "name": self.name,
            "description": self.description,
            "inputSchema": arguments::schema(self.arguments),
            "annotations": {"readOnlyHint": true, "openWorldHint": false},
        })
    }

    /// Returns the query with the fragments that it uses. An unused one would be an error.
    pub fn document(&self) -> String {
        let used = FRAGMENTS.iter().filter(|(spread, _)| self.query.contains(spread));
        used.fold(self.query.to_owned(), |document, (_, fragment)| format!("{document}\n{fragment}"))
    }
}

const FRAGMENTS: [(&str, &str); 2] = [
    ("...Money", "fragment Money on Money { amount currencyCode }"),
    ("...Page", "fragment Page on PageInfo { hasNextPage endCursor }"),
];

const FROM: Argument = required("from", Day, "The first day, in the shop's time zone.");
const TO: Argument = required("to", Day, "The last day, inclusive. The period can have up to 366 days.");
const FIRST: Argument = optional("first", Count(50), "The page size; 10 by default.");
const AFTER: Argument = optional("after", Cursor, "The `endCursor` of the previous page.");
const DIMENSIONS: &[&str] =
    &["PRODUCT", "CATEGORY", "COUNTRY", "DISCOUNT", "PAYMENT_METHOD", "CUSTOMER_TYPE", "DAY", "VARIANT", "HOUR"];
const VIEWS: &[&str] = &["ALL", "TO_SHIP", "UNPAID", "RETURNS", "CANCELLED", "FAILED_CHECKOUTS", "SHIPPING_PROBLEMS"];
const RETURN_STATUSES: &[&str] = &["REQUESTED", "APPROVED", "DECLINED", "RECEIVED", "CLOSED"];

/// All tools. `docs/merchants/assistants.md` lists them.
pub const TOOLS: &[Tool] = &[
    Tool {
        name: "get_shop",
        description: "Today's date and weekday, and the shop's name, time zone and main currency. \
            If `live` is false, the shop is still being tested.",
        permission: None,
        arguments: &[],
        query: "query McpShop { shop { name timeZone currency languages live } }",
    },
    Tool {
        name: "get_sales_summary",
        description: "The orders and revenue of a period, with one entry per currency. Orders count on the day they \
            were confirmed, and refunds on the day they succeeded. Net sales are gross sales minus discounts and \
            refunds. The total adds shipping and tax.",
        permission: Some(ReportsRead),
        arguments: &[FROM, TO],
        query: "query McpSalesSummary($from: Date!, $to: Date!) { salesSummary(from: $from, to: $to) {
            orders grossSales { ...Money } discounts { ...Money } refunds { ...Money } netSales { ...Money }
            shipping { ...Money } tax { ...Money } total { ...Money } averageOrderValue { ...Money } } }",
    },
    Tool {
        name: "get_sales_breakdown",
        description: "Best sellers: the sales of a period by product or another dimension, with one entry per \
            currency. Rows are sorted by net sales without tax, highest first, days and hours by time. `units` are sold \
            minus refunded units. `others` sums the rows that are not listed.",
        permission: Some(ReportsRead),
        arguments: &[
            FROM,
            TO,
            optional("by", Choice(DIMENSIONS), "The meaning of a row; PRODUCT by default."),
            optional("first", Count(366), "The number of rows; 31 by default."),
        ],
        query: "query McpSalesBreakdown($from: Date!, $to: Date!, $by: SalesDimension! = PRODUCT, $first: Int = 31) {
            salesBreakdown(by: $by, from: $from, to: $to, first: $first) {
                rowCount rows { key name orders units netSales { ...Money } refunds { ...Money } }
                others { netSales { ...Money } } unassigned { netSales { ...Money } } total { netSales { ...Money } } } }",
    },
    Tool {
        name: "get_visits",
        description: "The storefront's visits in a period, their main sources, and the orders per visit.",
        permission: Some(ReportsRead),
        arguments: &[FROM, TO],
        query: "query McpVisits($from: Date!, $to: Date!) { visitors(from: $from, to: $to) {
            visits orders conversionRate sources { source medium campaign visits orders } } }",
    },
    Tool {
        name: "find_orders",
        description: "Finds orders, newest first, with their payment and shipping status and tracking numbers. \
            Orders that were imported from other shop software are not included.",
        permission: Some(OrdersRead),
        arguments: &[
            optional("q", Text, "An order, invoice or tracking number, a SKU, or words of the address or products."),
            optional("view", Choice(VIEWS), "Only the orders of this list. ALL leaves out failed checkouts."),
            optional("from", DayStart, "Only orders placed on or after this day, in the shop's time zone."),
            optional("to", DayEnd, "Only orders placed on or before this day."),
            optional("customerId", Id, "Only the orders of this customer, from find_customers."),
            FIRST,
            AFTER,
        ],
        query: "query McpOrders(
                $q: String, $view: OrderView, $from: DateTime, $to: DateTime, $customerId: ID, $first: Int = 10, $after: String) {
            orders(q: $q, view: $view, from: $from, to: $to, customerId: $customerId, first: $first, after: $after) {
                pageInfo { ...Page } edges { node {
                    id number createdAt test status paymentStatus fulfillmentStatus current { total { ...Money } }
                    shippingAddress { fullName city countryCode }
                    fulfillments { createdAt cancelledAt deliveryStatus tracking { carrier number url } } } } } }",
    },
    Tool {
        name: "get_order",
        description: "One order with its items, amounts, address, parcels, returns and notes; null if it does not \
            exist. `current` is the order after edits and refunds.",
        permission: Some(OrdersRead),
        arguments: &[required("id", Id, "The order's id. To get it from an order number, use find_orders.")],
        query: "query McpOrder($id: ID!) { order(id: $id) {
            id number createdAt shippedAt deliveredAt test status failureReason paymentStatus paymentMethod paymentDueAt
            fulfillmentStatus shippingMethod { name pickup } shippingAddress { formatted } customerRecord { id name email }
            current {
                items { quantity total { ...Money } item { name sku unshippedQuantity } }
                discountTotal { ...Money } shippingTotal { ...Money } total { ...Money }
                paid { ...Money } refunded { ...Money } due { ...Money } }
            fulfillments {
                createdAt cancelledAt deliveryStatus deliveryStatusAt tracking { carrier number url } items { name quantity } }
            returns { number status reason } customerNote tags notes { text author createdAt } } }",
    },
    Tool {
        name: "find_returns",
        description: "Lists returns, newest first, with their items and reasons.",
        permission: Some(OrdersRead),
        arguments: &[optional("status", Choice(RETURN_STATUSES), "Only returns with this status."), FIRST, AFTER],
        query: "query McpReturns($status: ReturnStatus, $first: Int = 10, $after: String) {
            returns(status: $status, first: $first, after: $after) { pageInfo { ...Page } edges { node {
                number orderId orderNumber createdAt status reason comment items { name sku quantity } } } } }",
    },
    Tool {
        name: "find_products",
        description: "Finds products, including drafts, with their price and stock. Each variant is one result.",
        permission: Some(CatalogueRead),
        arguments: &[
            optional("q", Text, "Words of the name, description, category or brand, or a SKU or barcode."),
            optional("inStock", Flag, "true: only variants that can be bought; false: only sold-out ones."),
            optional("lowStock", Flag, "true: only variants at or below their low-stock threshold."),
            FIRST,
            AFTER,
        ],
        query: "query McpProducts($q: String, $inStock: Boolean, $lowStock: Boolean, $first: Int = 10, $after: String) {
            products(filter: { q: $q, inStock: $inStock, lowStock: $lowStock, includeDrafts: true }, first: $first, after: $after) {
                totalCount totalCountIsExact pageInfo { ...Page } edges { node {
                    id name sku draft options { name value } price { ...Money } inStock stockPolicy
                    stock { onHand committed available incoming } } } } }",
    },
    Tool {
        name: "find_customers",
        description: "Finds customers, newest first, with their number of orders and the amount that they have spent.",
        permission: Some(CustomersRead),
        arguments: &[
            optional("q", Text, "The starts of words in the name, email address, phone number or postal address."),
            optional("tag", Text, "Only customers with this tag."),
            optional("minOrders", Count(1_000_000), "Only customers with at least this many orders."),
            FIRST,
            AFTER,
        ],
        query: "query McpCustomers($q: String, $tag: String, $minOrders: Int, $first: Int = 10, $after: String) {
            customers(q: $q, tag: $tag, minOrders: $minOrders, first: $first, after: $after) { pageInfo { ...Page } edges { node {
                id name email tags createdAt orderCount totalSpent { ...Money } lastOrder { id number createdAt } } } } }",
    },
    Tool {
        name: "find_discounts",
        description: "Finds discounts, newest first, with their uses and the revenue of their orders.",
        permission: Some(DiscountsRead),
        arguments: &[optional("search", Text, "Part of a name, or a whole code."), FIRST, AFTER],
        query: "query McpDiscounts($search: String, $first: Int = 10, $after: String) {
            discounts(search: $search, first: $first, after: $after) { pageInfo { ...Page } edges { node {
                name code automatic status target percent amount { ...Money } startsOn endsOn
                usageCount usageLimit revenue { ...Money } discounted { ...Money } } } } }",
    },
];

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use async_graphql::async_trait::async_trait;
    use async_graphql::extensions::{Extension, ExtensionContext, ExtensionFactory, NextExecute};
    use async_graphql::parser::types::OperationType;
    use async_graphql::{Request, Response, Variables};

    use super::*;
    use crate::document::operation;
    use crate::{DocumentLimits, Documents};

    /// Ends a request once it is validated.
    struct ValidateOnly;

    impl ExtensionFactory for ValidateOnly {
        fn create(&self) -> Arc<dyn Extension> {
            Arc::new(ValidateOnly)
        }
    }

    #[async_trait]
    impl Extension for ValidateOnly {
        async fn execute(&self, _: &ExtensionContext<'_>, _: Option<&str>, _: NextExecute<'_>) -> Response {
            Response::default()
        }
    }

    /// Returns an argument's largest value, or its choice with this index.
    fn sample(argument: &Argument, index: usize) -> (String, Value) {
        let value = match argument.kind {
            Text | Cursor => json!("tea"),
            Id => json!(domain::OrderId::new()),
            Flag => json!(true),
            Count(max) => json!(max),
            Choice(values) => json!(values[index % values.len()]),
            Day | DayStart | DayEnd => json!("2026-03-31"),
        };
        (argument.name.to_owned(), value)
    }

    #[tokio::test]
    async fn every_mcp_tool_is_a_valid_query_within_the_limits() {
        let schema = gateway_schema::builder().limit_complexity(crate::MAX_COMPLEXITY).extension(ValidateOnly).finish();
        for tool in TOOLS {
            let document = Documents::new(DocumentLimits::default()).parse(&tool.document()).await.unwrap();
            let operation = operation(&document, None).unwrap();
            assert_eq!(operation.ty, OperationType::Query, "{}", tool.name);
            let variables = operation.variable_definitions.iter().map(|variable| &variable.node);
            let variables =
                variables.map(|it| (it.name.node.as_str(), !it.var_type.node.nullable && it.default_value.is_none()));
            assert!(variables.eq(tool.arguments.iter().map(|it| (it.name, it.is_required))), "{}", tool.name);
            for index in 0..DIMENSIONS.len().max(VIEWS.len()) {
                let given = Value::Object(tool.arguments.iter().map(|argument| sample(argument, index)).collect());
                let variables = arguments::variables(tool.arguments, &given, &shop_settings::Shop::default()).unwrap();
                let request = Request::new(tool.document()).variables(Variables::from_json(variables.into()));
                assert_eq!(schema.execute(request).await.errors, [], "{}", tool.name);
            }
        }
    }

    #[test]
    fn the_manual_lists_every_mcp_tool_with_its_permission() {
        let manual = include_str!("../../../docs/merchants/assistants.md");
        for tool in TOOLS {
            let permission = tool.permission.map_or("Any".to_owned(), |permission| format!("`{permission}`"));
            assert!(manual.contains(&format!("| `{}` | {permission} |", tool.name)), "{}", tool.name);
        }
    }
}
