//! Settings of the reminder emails.

use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};

/// The reminders that shoppers can ask for. They need a mail server.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[serde(default)]
pub struct ReminderSettings {
    /// Whether checkout offers one email about an unfinished order.
    pub abandoned_checkout: bool,
    /// Minutes from the consent, or the cart's last change, until that email: 1 to 10,080; 60 by default.
    pub delay_minutes: u16,
    /// Whether a sold-out variant offers one email when it is back in stock.
    pub back_in_stock: bool,
}

impl Default for ReminderSettings {
    fn default() -> Self {
        ReminderSettings { abandoned_checkout: false, delay_minutes: 60, back_in_stock: false }
    }
}

/// Changes to the reminders.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "ReminderSettingsInput")]
pub struct ReminderChanges {
    /// Whether checkout offers one email about an unfinished order.
    #[garde(skip)]
    pub abandoned_checkout: Option<bool>,
    /// Minutes from the consent, or the cart's last change, until that email: 1 to 10,080; 60 by default.
    #[garde(range(min = 1, max = 10_080))]
    pub delay_minutes: Option<i32>,
    /// Whether a sold-out variant offers one email when it is back in stock.
    #[garde(skip)]
    pub back_in_stock: Option<bool>,
}
