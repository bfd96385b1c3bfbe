//! The mutation that sets the inputs of a product.

use cart_client::metadata::{CartMetadataApi, RefreshProducts};
use domain::{FieldLimits, FieldType, ProductGroupId, ProductInput};
use gateway_core::payload;
use gateway_core::scalars::{MoneyInput, id_of};
use gateway_shop::catalogue::groups::ProductGroup;
use gateway_shop::scope::Scope;
use graphql::{Context, Decimal, ID, InputObject, Object, Result};
use products_client::{GroupsApi, ProductsClient, UpdateGroup};
use service::Error;

/// Input for `setProductInputs`.
#[derive(InputObject)]
pub struct SetProductInputsInput {
    /// The product group's id.
    group_id: ID,
    /// The complete new list of up to 20 inputs.
    inputs: Vec<InputDefinitionInput>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    idempotency_key: Option<String>,
}

/// An input that shoppers fill in, such as an engraving.
#[derive(InputObject)]
pub struct InputDefinitionInput {
    /// The key of its value in a line's metadata: 1 to 100 characters.
    key: String,
    /// The name that shoppers see: 1 to 100 characters.
    label: String,
    /// TEXT, NUMBER, BOOLEAN, DATE or CHOICE.
    #[graphql(name = "type")]
    kind: FieldType,
    /// Whether it must be filled in, or ticked; by default false.
    required: Option<bool>,
    /// Maximum number of characters of a text: 1 to 2,000.
    max_length: Option<i32>,
    /// The lowest number.
    min: Option<Decimal>,
    /// The highest number.
    max: Option<Decimal>,
    /// The 1 to 100 values of a choice.
    choices: Option<Vec<String>>,
    /// Added to the unit price if the input is filled in. In the product's currency, and not for gift cards.
    surcharge: Option<MoneyInput>,
}

fn definition((at, input): (usize, InputDefinitionInput)) -> Result<ProductInput, Error> {
    let surcharge = input.surcharge.map(|amount| amount.money(&format!("inputs[{at}].surcharge"))).transpose()?;
    Ok(ProductInput {
        key: input.key,
        label: input.label,
        kind: input.kind,
        required: input.required.unwrap_or_default(),
        limits: FieldLimits {
            max_length: input.max_length.map(i32::cast_unsigned),
            min: input.min.map(|min| min.0),
            max: input.max.map(|max| max.0),
            choices: input.choices.unwrap_or_default(),
        },
        surcharge: surcharge.filter(|amount| !amount.is_zero()),
        choice_labels: Vec::new(),
    })
}

payload! {
    /// The result of `setProductInputs`.
    SetProductInputsPayload {
        /// The group after the change; null if there are userErrors.
        group: ProductGroup
    }
}

/// Makes a product's changed purchase rules hold for the very next change to a cart.
pub async fn apply_to_carts(scope: &Scope, id: ProductGroupId) {
    let refresh = async {
        let product_ids = scope.clients.products.variants(&scope.caller, id).await?.iter().map(|it| it.id).collect();
        scope.clients.cart.refresh_purchase_rules(&scope.caller, RefreshProducts { product_ids }).await
    };
    if let Err(error) = refresh.await {
        tracing::warn!(%error, "could not refresh a product's purchase rules; carts get them with its events");
    }
}

/// Mutations of products' inputs.
#[derive(Default)]
pub struct InputMutations;

#[Object]
impl InputMutations {
    /// Replaces the inputs that shoppers fill in for all variants of a product (CATALOGUE_WRITE). Orders keep theirs.
    async fn set_product_inputs(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The product and its inputs.")] input: SetProductInputsInput,
    ) -> Result<SetProductInputsPayload> {
        let scope = Scope::of_mutation(ctx);
        let set = async {
            let caller = scope.caller_for(ProductsClient::UPDATE_GROUP, input.idempotency_key.as_deref())?;
            let id = id_of(&input.group_id, "group_id")?;
            let inputs = Some(input.inputs.into_iter().enumerate().map(definition).collect::<Result<_, Error>>()?);
            let group = scope
                .clients
                .products
                .update_group(&caller, id, UpdateGroup { inputs, ..UpdateGroup::default() })
                .await?;
            apply_to_carts(scope, id).await;
            Ok::<_, Error>(ProductGroup::from(group))
        };
        SetProductInputsPayload::new(set.await)
    }
}
